import { officialDay } from "@/lib/kernel/official/dates"
import { paragraphsOf } from "@/lib/kernel/official/text"
import { dayAfter } from "@/lib/kernel/when/days"

// Units paste whole letters into the form. What the letter's frame prints anyway must not stand twice.

const TITLE = /^(?:关于|对)[^。]{1,80}答复(?:函|意见)?$/u
const SALUTATION = /^[^。，：:]{0,200}代表[们等]?(?:[：:]|$)/u
const GREETING = /^(?:您|你们|你)好[！!。，,]?$/u
const DATE = /^[\d〇零一二三四五六七八九]{4}年[\d一二三四五六七八九十]{1,2}月[\d一二三四五六七八九十]{1,3}日$/u
const ACKNOWLEDGES = /收悉|已收到|答复如下/u
const RECEIPT = /^[^。\n]{0,300}(?:建议|议案|》)[^。，\n]{0,60}(?:收悉|已收到)[。，](?:[^。\n]{0,20}答复如下[：:。])?/u
const THANKS = /(?:^|[。！，])(?:再次|衷心|非常|十分|在此){0,2}(?:感谢|谢谢)/u
/** Thanks that end a letter stand in one of so many last paragraphs. */
const ENDING = 2

/** A typed reply without title, salutation, signature and date. `thanks`: its closing paragraphs, from that which thanks. */
type TypedLetter = {
  readonly text: string[]
  readonly thanks: string[]
  readonly opens: boolean
  readonly hasThanked: boolean
}

/** Paragraphs without the title, the salutation of any of these deputies, and the greeting. */
function withoutHead(paragraphs: readonly string[], deputies: readonly string[]): string[] {
  const lines = [...paragraphs]
  if (lines.length > 1 && TITLE.test(lines[0] ?? "")) lines.shift()
  const [salutation = ""] = SALUTATION.exec(lines[0] ?? "") ?? []
  const isAddressed =
    /^(?:尊敬的|各位|代表)/u.test(salutation) || deputies.some((name) => name !== "" && salutation.startsWith(name))
  if (isAddressed) lines.splice(0, 1, ...[(lines[0] ?? "").slice(salutation.length).trim()].filter(Boolean))
  if (GREETING.test(lines[0] ?? "")) lines.shift()
  return lines
}

/** A reply to merged items, without what addresses one deputy or names one item. Each letter says that in its own words. */
export function sharedText(typed: string, deputies: readonly string[]): string {
  const paragraphs = typed.split("\n").flatMap((line) => line.trim() || [])
  const text = withoutHead(paragraphs, deputies).join("\n").replace(RECEIPT, "").trim()
  return text || typed
}

export function typedLetter(typed: string, unit: string, firstSigner: string): TypedLetter {
  const lines = withoutHead(
    paragraphsOf(typed).map(({ text }) => text),
    [firstSigner],
  )
  if (lines.length > 1 && DATE.test(lines.at(-1) ?? "")) lines.pop()
  if (lines.length > 1 && lines.at(-1)?.replace(/（[盖公]章）$/u, "") === unit) lines.pop()
  const thanksAt = lines.findIndex(
    (line, at) => at > 0 && at >= lines.length - ENDING && THANKS.exec(line)?.index === 0,
  )
  return {
    text: thanksAt < 0 ? lines : lines.slice(0, thanksAt),
    thanks: thanksAt < 0 ? [] : lines.slice(thanksAt),
    opens: ACKNOWLEDGES.test(lines[0] ?? ""),
    hasThanked: lines.some((line) => THANKS.test(line)),
  }
}

const bare = (text: string): string => text.replace(/[\s\p{P}]/gu, "")

/** How much of a promise the text says itself: its words with their day in one paragraph, only its words, or nothing. */
export function promiseSaid(paragraphs: readonly string[], words: string, day: string): "whole" | "words" | "nothing" {
  const saying = paragraphs.filter((paragraph) => bare(paragraph).includes(bare(words)))
  const inYear = new RegExp(`(?<!\\d)${officialDay(day).slice(5)}`)
  return saying.some((paragraph) => inYear.test(paragraph)) ? "whole" : saying.length > 0 ? "words" : "nothing"
}

/** Whether a promise names its own day, also as the end of a month or a year. In the year of the letter it need not name the year. */
export function namesDay(words: string, day: string, writtenOn: string): boolean {
  const year = day.slice(0, 4)
  const next = dayAfter(day, 1)
  const inYear = [officialDay(day).slice(5)]
  if (next.endsWith("-01")) inYear.push(`${Number(day.slice(5, 7))}月份?[底末]`)
  if (next.endsWith("-01-01")) inYear.push("年?[底末内]")
  const dated = `${year}年(?:${inYear.join("|")})`
  const undated = `(?<![\\d年明后])(?:今年)?(?=[\\d年])(?:${inYear.join("|")})`
  return new RegExp(writtenOn.startsWith(year) ? `${dated}|${undated}` : dated, "u").test(words.replace(/\s/gu, ""))
}
