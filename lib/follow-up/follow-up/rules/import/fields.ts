import type { FieldSpec } from "@/lib/kernel/sheets/sheet"

/** The most rows of one ledger. */
export const MOST_IMPORTED_ITEMS = 20_000

/** The possible columns of an office's ledger, in display order. */
export const LEDGER_COLUMNS = [
  {
    key: "number",
    synonyms: ["编号", "督办编号", "督办号", "督查编号", "文号", "Number"],
    unless: ["原编号", "Former"],
  },
  {
    key: "title",
    required: true,
    synonyms: [
      "督办事项",
      "事项",
      "事项名称",
      "督查事项",
      "交办事项",
      "督办内容",
      "工作任务",
      "任务",
      "任务名称",
      "工作事项",
      "标题",
      "Matter",
    ],
    unless: ["来源", "类别", "类型", "编号"],
  },
  {
    key: "demand",
    synonyms: ["办理要求", "要求", "工作要求", "具体要求", "督办要求", "批示内容", "主要内容", "目标任务", "Demand"],
    unless: ["时限", "时间", "日期"],
  },
  { key: "kind", synonyms: ["来源类别", "类别", "事项类别", "类型", "Kind of source"] },
  {
    key: "source",
    synonyms: ["来源", "事项来源", "任务来源", "督办依据", "依据", "会议名称", "Source"],
    unless: ["类别", "Kind"],
  },
  {
    key: "asker",
    synonyms: ["交办人", "交办领导", "批示领导", "批示人", "分管领导", "责任领导", "牵头领导", "Asked by"],
  },
  { key: "supervisor", synonyms: ["督办人", "督办责任人", "督查人", "督办人员", "Supervisor"] },
  {
    key: "unit",
    required: true,
    synonyms: [
      "承办单位",
      "责任单位",
      "主办单位",
      "牵头单位",
      "办理单位",
      "承办部门",
      "责任部门",
      "牵头部门",
      "责任科室",
      "Responsible unit",
    ],
  },
  {
    key: "owner",
    synonyms: ["责任人", "承办人", "负责人", "经办人", "联系人", "Responsible person"],
    unless: ["督办", "电话"],
  },
  { key: "helpers", synonyms: ["协办", "协办单位", "配合单位", "会办单位", "协办部门", "配合部门", "Helpers"] },
  {
    key: "handedOn",
    synonyms: [
      "交办日期",
      "交办时间",
      "立项日期",
      "立项时间",
      "批示日期",
      "批示时间",
      "收文日期",
      "登记日期",
      "Handed over on",
    ],
  },
  { key: "firstDue", synonyms: ["首次期限", "原定期限", "原期限", "原定时限", "First deadline"] },
  {
    key: "due",
    synonyms: [
      "期限",
      "办理期限",
      "完成时限",
      "办理时限",
      "办结时限",
      "完成期限",
      "时限",
      "截止日期",
      "截止时间",
      "要求完成时间",
      "计划完成时间",
      "时限要求",
      "Deadline",
    ],
    unless: ["首次", "原", "First"],
  },
  { key: "state", synonyms: ["状态", "办理状态", "是否办结", "是否完成", "完成状态", "销号情况", "State"] },
  {
    key: "progress",
    synonyms: [
      "进展或结果",
      "进展情况",
      "办理情况",
      "落实情况",
      "完成情况",
      "办理结果",
      "最新进展",
      "进展",
      "Progress or result",
    ],
  },
  {
    key: "doneOn",
    synonyms: ["办结日期", "办结时间", "完成日期", "完成时间", "实际完成时间", "Done on"],
    unless: ["要求", "计划"],
  },
  { key: "endedOn", synonyms: ["销号日期", "销号时间", "Closed on"] },
  { key: "remark", synonyms: ["备注", "说明", "Remarks"] },
] as const satisfies readonly FieldSpec[]
export type LedgerColumn = (typeof LEDGER_COLUMNS)[number]["key"]
