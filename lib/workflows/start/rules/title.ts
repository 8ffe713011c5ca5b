import { isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"

const HEADING_ROWS = 5
const ANNEX = /^附件[\d一二三四五六七八九十]*[:：、.]?/u
const OF_A_TERM = /^.{2,80}?届.{0,30}?次会议/u
const BEFORE_A_LIST =
  /^(.{4,80}?会议?)(?:的)?(?:代表|列席人员|工作人员|参会人员|出席人员|与会人员)?(?:名单|名册|日程|议程|安排)/u

/** The lines at the top of a sheet that stand alone in their row, without spaces. */
export const headingsOf = ({ rows }: Table): string[] =>
  rows
    .slice(0, HEADING_ROWS)
    .map((row) => [...new Set(row.filter((cell) => !isBlank(cell)).map(textOf))])
    .filter((texts) => texts.length === 1)
    .map(([text = ""]) => text.replace(/\s/g, "").slice(0, 200).replace(ANNEX, ""))

/** The name of an event in the headings of its lists: 某县第十届人民代表大会第三次会议代表名单. "" when they name none. */
export function titleIn(headings: readonly string[]): string {
  // A long name is often broken over two rows.
  const joined = headings.map((heading, at) => heading + (headings[at + 1] ?? ""))
  const ofTerm = [...headings, ...joined].map((text) => OF_A_TERM.exec(text)?.[0])
  return [...ofTerm, ...headings.map((text) => BEFORE_A_LIST.exec(text)?.[1])].find(Boolean) ?? ""
}

/** The name of the congress in the name of its session; "" when it names none. */
export const congressIn = (title: string): string => /^.{0,50}?(?:人民代表大会|人代会|人大)/u.exec(title)?.[0] ?? ""

/** Of several names of an event, the first that has the number of its session, or else the first. */
export const fullestTitle = (titles: readonly string[]): string =>
  titles.find((title) => OF_A_TERM.test(title)) ?? titles.find(Boolean) ?? ""
