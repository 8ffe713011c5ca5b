import { isSuffix } from "./latin-names"

const AWAY =
  /^(?:已?(?:请假|事假|病假|公假|休假|缺席|缺勤)|(?:事|病|公|因公|因事|因病)假?请假|因[事病公]?(?:请假|外出|出差)|未到|未出席|不(?:能|再)?(?:参加|出席|参会)|出差|外出|absent|away|on leave|apologies|declined|excused)$/i

/** True when what stands behind a name says that the person does not come: 张伟（请假）. */
export const saysAway = (remark: string): boolean => AWAY.test(remark.normalize("NFKC").trim())

const PART = "\\p{Script=Latin}[\\p{Script=Latin}\\p{M}'’.\\- ]*"
const FAMILY_FIRST = new RegExp(`^(${PART}),\\s*(${PART})$`, "u")
/** Jr. belongs to the name before it. */
const SUFFIX = /^(?:jr|sr|i{2,3}|iv|ph\.?d|m\.?d|dr|esq|mba)\.?$/i

/**
 * "McDonald, Ronald" → "Ronald McDonald", as other lists have it. "John Smith, Jane Doe" are two people and stay, as does every
 * other text.
 */
export function usualOrder(text: string): string {
  const [, family = "", given = ""] = FAMILY_FIRST.exec(text.trim()) ?? []
  const single = [family, given].some((part) => part !== "" && !/\s/.test(part.trim()))
  return family !== "" && single && !SUFFIX.test(given.trim()) && !isSuffix(given.trim())
    ? `${given.trim()} ${family.trim()}`
    : text
}

/** The posts that stand beside a name: 张伟局长, 主任李娜. */
export const POST =
  "(?:副|常务副|总|副总)?(?:[局处科部院校厂所站县市区镇乡村会团组]长|董事长|秘书长|主任|书记|政委|主席|经理|总监|委员|代表|教授|教师|医生|工程师)"
const POST_BESIDE = new RegExp(
  `^(?:${POST}\\s*(\\p{Script=Han}{2,3})|(\\p{Script=Han}{2,3}?)\\s*(?:${POST}|先生|女士|同志))$`,
  "u",
)

/** 张伟局长, 局长张伟 → 张伟; every other text stays. */
export function withoutPost(text: string): string {
  const found = POST_BESIDE.exec(text)
  return found?.[1] ?? found?.[2] ?? text
}
