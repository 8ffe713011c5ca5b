import { enumerated } from "@/lib/kernel/listed"
import { ITEM_LIMITS, type ItemKind, type ItemText } from "../schema/item"
import { bylinesIn, namesInByline } from "./byline"
import { splitUndivided } from "./undivided"
import { takeNumber } from "./written-number"

/** What a document says. `rest`: its lines that belong in no field, so that the user sees that nothing was lost. */
export type ReadItem = ItemText & {
  readonly kind: ItemKind
  /** Its words are in `rest` too, because the form for one item takes no number. */
  readonly number: string
  readonly lead: string
  readonly signers: string
  readonly contact: string
  readonly rest: readonly string[]
  /** No heading told where the proposal begins, so that was guessed. */
  readonly isSplit: boolean
}

/** What offices call the fields of their sheet. "other" is a field that the product does not keep. */
const LABELS = {
  title: "标题|题目|建议标题|议案标题|建议题目|议案题目|事由|title",
  cause: "案由|cause",
  grounds:
    "案据|理由|内容|建议内容|正文|背景|现状|问题|基本情况|情况分析|情况和问题|情况与问题|存在问题|存在的问题|主要问题|现状及问题|grounds",
  plan: "方案|解决方案|建议|具体建议|几点建议|意见建议|意见和建议|对策|对策建议|办法|建议和办法|plan|proposal",
  lead: "领衔代表|领衔人|提出人|建议人|提议案人|提出代表|代表|代表姓名|姓名|firstsigner",
  signers: "附议代表|附议人|联名代表|联名人|附议代表签名|co-signers",
  contact: "联系电话|电话|手机|手机号码|联系方式|phone",
  other: "代表团|所在代表团|单位|工作单位|职务|单位及职务|通讯地址|地址|邮编|邮政编码|代表证号|编号|类别|日期|提出日期",
} as const
type Field = keyof typeof LABELS
const FIELDS: readonly Field[] = ["title", "cause", "grounds", "plan", "lead", "signers", "contact", "other"]
const isPart = (field: Field | null): boolean => field === "cause" || field === "grounds" || field === "plan"

/** The field that a line begins, with what follows its label: 案由：…, 一、案据, 【方案】…, or the label alone in a cell. */
function labelled(line: string): { field: Field; value: string; isBare: boolean } | null {
  const end = line.search(/[:：】]/)
  const head = (end < 0 ? line : line.slice(0, end)).replace(/\s/g, "").toLowerCase()
  const label = head.replace(/^(?:[（(]?[一二三四五\d][、.．）)]|【)/, "")
  const field = FIELDS.find((name) => LABELS[name].split("|").includes(label))
  const value = end < 0 ? "" : line.slice(end + 1).replace(/^[:：\s]+/, "")
  return field ? { field, value, isBare: value === "" } : null
}

/** 为此，提出如下建议： and 建议如下： begin the proposal, and stay in it. */
const leadsToPlan = (line: string): boolean =>
  /^(?:为此|因此|据此|鉴此)[，,]?.{0,8}建议/.test(line) || (line.length <= 40 && /建议(?:如下)?[：:]$/.test(line))
const looksLikeTitle = (line: string): boolean =>
  line.length <= ITEM_LIMITS.title && /^关于.*(?:建议|议案|意见)$/.test(line)

/** A title that runs over two or three lines, as one line. Only the first line that begins like a title is looked at. */
function withWholeTitle(lines: readonly string[]): readonly string[] {
  const textAt = (line: string): string => (labelled(line)?.field === "title" ? (labelled(line)?.value ?? "") : line)
  const first = lines.findIndex((line) => textAt(line).startsWith("关于"))
  const opening = textAt(lines[first] ?? "")
  if (
    first < 0 ||
    /的(?:建议|议案)$/.test(opening) ||
    lines.slice(0, first).some((line) => isPart(labelled(line)?.field ?? null))
  )
    return lines
  for (const end of [first + 2, first + 3]) {
    const rest = lines.slice(first + 1, end).join("")
    const title = opening + rest
    if (/[。：:；！？]/.test(title) || /^(?:关于|[（(]?[一二三四五\d][、.．）)])/.test(rest)) break
    if (
      looksLikeTitle(title) &&
      /的.{0,4}(?:建议|议案|意见)$/.test(title) &&
      !(looksLikeTitle(opening) && labelled(rest))
    )
      return [...lines.slice(0, first), lines[first] + rest, ...lines.slice(end)]
  }
  return lines
}

/** Reads a motion or a suggestion from the paragraphs and cells of a document, in their order. Every line lands somewhere. */
export function itemOfLines(written: readonly string[]): ReadItem {
  const numbered = takeNumber(written)
  const lines = withWholeTitle(numbered.lines)
  const found: Record<Field, string[]> = {
    title: [],
    cause: [],
    grounds: [],
    plan: [],
    lead: [],
    signers: [],
    contact: [],
    other: [],
  }
  const namesTitle = lines.some((line) => labelled(line)?.field === "title")
  const firstPart = lines.findIndex((line) => isPart(labelled(line)?.field ?? null))
  const head = firstPart < 0 ? lines : lines.slice(0, firstPart)
  const likely = head.findIndex(looksLikeTitle)
  const isCauseTitle = labelled(lines[firstPart] ?? "")?.field === "cause" && likely < 0
  const plain = head.findIndex((line) => !labelled(line) && line.length <= ITEM_LIMITS.title)
  const titleAt = namesTitle || isCauseTitle ? -1 : likely >= 0 ? likely : plain === 0 ? 0 : -1
  const namesLead = lines.some((line) => labelled(line)?.field === "lead")
  const titleLine = namesTitle ? lines.findIndex((line) => labelled(line)?.field === "title") : titleAt
  // A label is no name, and a title in a cell of its own follows its label.
  const unlabelled = lines.map((line) => (labelled(line) ? "" : line))
  const titleEnd = labelled(lines[titleLine] ?? "")?.isBare ? titleLine + 1 : titleLine
  const bylines = namesLead ? new Map<number, string[]>() : bylinesIn(unlabelled, titleEnd)
  /** The part that plain lines go on, and the short field whose value is the next line. */
  let part: Field | null = titleAt < 0 && !namesTitle && !isCauseTitle ? "grounds" : null
  let awaited: Field | null = null
  for (const [at, line] of lines.entries()) {
    const label = labelled(line)
    // Numbered points of a proposal often repeat its label, and a part is begun once.
    const isNew = label && !(isPart(label.field) && found[label.field].length > 0)
    if (at === titleAt) {
      found.title.push(line)
      part = "grounds"
    } else if (label && isNew) {
      awaited = label.isBare && !isPart(label.field) ? label.field : null
      if (isPart(label.field)) part = label.field
      else if (label.field === "title") part ??= "grounds"
      if (label.field === "other") found.other.push(line)
      else if (!label.isBare) found[label.field].push(label.value)
    } else if (awaited) {
      found[awaited].push(line)
      awaited = null
    } else if (bylines.has(at)) {
      const names = bylines.get(at) ?? []
      found.lead.push(...names)
      if (names.join("") !== line.replace(/[\s、，,]/g, "")) found.other.push(line)
    } else {
      if (part === "grounds" && found.grounds.length > 0 && leadsToPlan(line)) part = "plan"
      found[part ?? "other"].push(line)
    }
  }
  const [cause = "", grounds = "", plan = ""] = [found.cause, found.grounds, found.plan].map((some) => some.join("\n"))
  const split = plan === "" ? splitUndivided(grounds) : null
  const [lead = "", ...further] = found.lead.map(
    (text) => (text.includes("代表") && enumerated(namesInByline(text) ?? [])) || text,
  )
  const [contact = "", ...furtherContacts] = found.contact
  const title = found.title.join(" ") || (cause.length <= ITEM_LIMITS.title ? cause.replaceAll("\n", " ") : "")
  const isMotion = title.endsWith("议案") || (cause !== "" && !title.endsWith("建议"))
  return {
    kind: isMotion ? "motion" : "suggestion",
    number: numbered.number,
    title,
    cause: isMotion || cause !== title ? cause : "",
    ...(split ?? { grounds, plan }),
    isSplit: split !== null,
    lead,
    signers: [...further, ...found.signers].join("\n"),
    contact,
    rest: [...numbered.written, ...found.other, ...furtherContacts],
  }
}
