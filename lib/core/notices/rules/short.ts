import type { Translator } from "next-intl"
import { singleGaps } from "@/lib/kernel/gaps"

// Words for SMS and messengers. A template holds fields in square brackets, by their Chinese or English names.

const FIELDS = {
  name: "姓名",
  event: "活动",
  title: "标题",
  detail: "内容",
  link: "链接",
  when: "时间",
  where: "地点",
} as const
type Field = keyof typeof FIELDS
const FIELD = /\[([^[\]]{1,20})\]/g
/** Characters of details; the link leads to the rest. */
const MOST = 120
/** Without a link the text says all that a long SMS, of 500 characters, has room for. */
const MOST_WITHOUT_LINK = 360

const fieldNamed = (name: string) =>
  (Object.keys(FIELDS) as Field[]).find((field) => field === name || FIELDS[field] === name)

/** The first field of a template that messages of this kind do not have. Only a first schedule has a time and a place. */
export const unknownField = (kind: string, template: string): string | undefined =>
  [...template.matchAll(FIELD)].find(([, name = ""]) => {
    const field = fieldNamed(name)
    return !field || (kind !== "plan" && (field === "when" || field === "where"))
  })?.[0]

/** The template filled in; null when a field has no value. */
export function shortText(template: string, values: Partial<Record<Field, string>>): string | null {
  let missing = false
  const text = template.replace(FIELD, (_, name: string) => {
    const field = fieldNamed(name)
    const value = (field && values[field]) || ""
    missing ||= value === ""
    return value
  })
  return missing ? null : text
}

/** What a short text says: the gist and the person's own lines, or else the text of the mail. */
export function shortLines(
  { title, body, lines }: { title: string; body: string; lines: readonly string[] },
  gist?: string,
): readonly string[] {
  if (gist) return [gist, ...lines]
  return lines.length > 0 ? lines : [body || title]
}

/** As many whole lines as fit, and how many are left. A first line that is too long is cut. */
export function shortDetail(lines: readonly string[], t: Translator<"notices">, hasLink = true): string {
  const most = hasLink ? MOST : MOST_WITHOUT_LINK
  const [first = "", ...rest] = lines.map((line) => singleGaps(line).replaceAll("\n", " "))
  let text = first.length > most ? `${[...first].slice(0, most).join("")}…` : first
  while (rest[0] !== undefined && text.length + rest[0].length < most) text += `\n${rest.shift()}`
  return rest.length > 0 ? t("short.more", { text, count: rest.length }) : text
}
