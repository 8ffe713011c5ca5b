import type { FieldSpec } from "@/lib/kernel/sheets/sheet"

const SECOND = ["二次", "再次", "重新"]

const COLUMNS = [
  {
    key: "number",
    required: true,
    synonyms: ["编号", "建议编号", "议案编号", "案号", "建议号", "件号", "Number", "No."],
    unless: ["文号", "代表证", "电话"],
  },
  { key: "serial", synonyms: ["序号", "Serial number"] },
  {
    key: "title",
    required: true,
    synonyms: ["标题", "建议标题", "题目", "案由", "建议名称", "议案名称", "事由", "建议内容", "Title"],
  },
  {
    key: "firstSigner",
    synonyms: ["领衔代表", "领衔人", "提出人", "建议人", "提议人", "代表姓名", "代表", "First signer", "Deputy"],
    unless: ["代表团", "附议", "联名", "满意", "意见", "评价", "电话", "代表证", "反馈", "单位"],
  },
  { key: "coSigners", synonyms: ["附议代表", "联名代表", "附议人", "联名人", "Co-signers"], unless: ["数"] },
  { key: "subject", synonyms: ["建议类别", "内容分类", "分类", "领域", "Subject"], unless: ["办理", "答复", "结果"] },
  {
    key: "units",
    synonyms: ["主办单位", "承办单位", "办理单位", "主办部门", "承办部门", "责任单位", "主办", "Lead unit", "Unit"],
    unless: ["会办", "协办", "电话", "联系人", "负责人"],
  },
  { key: "assisting", synonyms: ["会办单位", "协办单位", "会办部门", "协办部门", "会办", "协办", "Assisting units"] },
  { key: "handedOn", synonyms: ["交办日期", "交办时间", "转办日期", "转办时间", "交办日", "Handed over"] },
  { key: "dueOn", synonyms: ["答复期限", "办理期限", "办理时限", "答复时限", "截止日期", "应答复日期", "Due"] },
  {
    key: "answeredOn",
    synonyms: [
      "答复日期",
      "答复时间",
      "回复日期",
      "回复时间",
      "办复日期",
      "办复时间",
      "办结日期",
      "办结时间",
      "Answered",
    ],
    unless: [...SECOND, "应", "期限", "时限", "截止"],
  },
  {
    key: "replyClass",
    synonyms: ["办理类别", "答复类别", "办理结果", "办理结果分类", "办复类别", "Class"],
    unless: ["满意"],
  },
  {
    key: "rating",
    synonyms: ["满意度", "代表满意度", "满意情况", "是否满意", "代表评价", "代表反馈", "反馈意见", "Rating"],
    unless: SECOND,
  },
  { key: "hard", synonyms: ["是否疑难", "疑难", "是否延期", "Hard"] },
] as const

export type LedgerField = (typeof COLUMNS)[number]["key"]

/** The possible columns of a ledger of suggestions, in display order. */
export const LEDGER_COLUMNS: readonly (FieldSpec & { key: LedgerField })[] = COLUMNS

/** Without these nothing can be said about a period. 序号 stands in for a missing 编号. */
export const NEEDED_COLUMNS = ["number", "handedOn", "answeredOn"] as const
