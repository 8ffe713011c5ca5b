import { isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"

const HEADING_ROWS = 5
const ANNEX = /^附件[\d一二三四五六七八九十]*[:：、.]?/u
const OF_A_TERM = /^.{2,80}?届.{0,30}?次会议/u
const BEFORE_A_LIST =
  /^(.{4,80}?会议?)(?:的)?(?:代表|嘉宾|人员|工作人员|(?:列席|参会|出席|与会|报名)(?:人员|代表|嘉宾)?)?(?:名单|名册|日程|议程|安排)/u
const LIST_NAME =
  "(?:(?:draft|final|provisional|list of) )?(?:agenda|program(?:me)?|schedule|timetable|roster|(?:attendee|delegate|participant|guest|registration|room)s?)(?: list)?"
const AROUND_TITLE = new RegExp(
  `^${LIST_NAME}(?: (?:for|of)(?: the)? | ?[-–—:|] ?)|[-–—:|, ]+${LIST_NAME}(?: \\(.*\\))?$`,
  "gi",
)
const EVENT_WORD =
  /\b(?:meeting|conference|assembly|summit|forum|congress|convention|symposium|retreat|workshop|seminar|gala|AGM|offsite|kick-?off)\b/i

/** "Spring Forum 2027" in "Spring Forum 2027 – Delegate list". A sentence is no title. */
function englishTitle(heading: string): string {
  const title = heading.replace(AROUND_TITLE, "")
  return EVENT_WORD.test(title) && title.includes(" ") && title.length <= 120 && !/[.!?]$/.test(title) ? title : ""
}

/** The lines at the top of a sheet that stand alone in their row. Chinese ones lose their spaces. */
export const headingsOf = ({ rows }: Table): string[] =>
  rows
    .slice(0, HEADING_ROWS)
    .map((row) => [...new Set(row.filter((cell) => !isBlank(cell)).map(textOf))])
    .filter((texts) => texts.length === 1)
    .map(([text = ""]) =>
      text
        .trim()
        .replace(/\s+/g, /\p{sc=Han}/u.test(text) ? "" : " ")
        .slice(0, 200)
        .replace(ANNEX, ""),
    )

/** The name of an event in the headings of its lists: 某县第十届人民代表大会第三次会议代表名单. "" when they name none. */
export function titleIn(headings: readonly string[]): string {
  // A long name is often broken over two rows.
  const joined = headings.map((heading, at) => heading + (headings[at + 1] ?? ""))
  const ofTerm = [...headings, ...joined].map((text) => OF_A_TERM.exec(text)?.[0])
  return (
    [...ofTerm, ...headings.map((text) => BEFORE_A_LIST.exec(text)?.[1]), ...headings.map(englishTitle)].find(
      Boolean,
    ) ?? ""
  )
}

/** The name of the congress in the name of its session; "" when it names none. */
export const congressIn = (title: string): string => /^.{0,50}?(?:人民代表大会|人代会|人大)/u.exec(title)?.[0] ?? ""

/** Of several names of an event, the first that has the number of its session, or else the first. */
export const fullestTitle = (titles: readonly string[]): string =>
  titles.find((title) => OF_A_TERM.test(title)) ?? titles.find(Boolean) ?? ""
