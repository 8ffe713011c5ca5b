import { clauses } from "@/lib/kernel/listed"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { withoutNumber } from "@/lib/kernel/official/typed-list"
import type { MeetingPlan } from "../../schema"

type Agenda = MeetingPlan["agenda"]

/** The end of a line, or a semicolon outside brackets. */
const BETWEEN = /[\r\n]+|[;；](?![^(（]{0,100}[)）])/u
/** Before a number such as 2. or 二、 that follows a space or a mark. */
const BEFORE_NUMBER =
  /(?<=[\s。，)）])(?=\d{1,2}(?:、|[.．](?!\d)|[.．]\d{4}年)|[一二三四五六七八九十]{1,3}、|[（(][一二三四五六七八九十\d]{1,3}[)）])|(?=[①-⑳])/u

/** The items of an agenda that is written in one cell. Only a line that begins with a number is cut at further numbers. */
export const agendaIn = (text: string): Agenda =>
  text
    .split(BETWEEN)
    .map((line) => line.trim())
    .flatMap((line) => (withoutNumber(line) === line ? line : line.split(BEFORE_NUMBER)))
    .map((item) =>
      withoutNumber(item)
        .replace(/\s+/gu, " ")
        .replace(/^ |[ 。，]{1,9}$/gu, ""),
    )
    .filter((title) => title !== "")
    .map((title) => ({ title, minutes: null, speaker: "" }))

/** The brackets that close an item, without a label such as 报告人：. */
const CLOSING_REMARK = /[(（](?:[^()（）:：]{1,12}[:：])?([^()（）]{2,100})[)）]$/u

/** Who reports on the items: the names of people on the list that stand alone in an item's closing brackets. */
export function reportersIn(agenda: Agenda, isListed: (name: string) => boolean): string[] {
  const names = agenda.flatMap(({ title }) => {
    const parts =
      CLOSING_REMARK.exec(title)?.[1]
        ?.split(/[、，,]/u)
        .map((part) => part.trim()) ?? []
    return parts.every(isListed) ? parts : []
  })
  return [...new Set(names)]
}

/** An agenda as imports compare and show it. */
export const agendaText = (agenda: Agenda): string =>
  clauses(
    agenda.map(({ title }) => title),
    DEFAULT_LOCALE,
  )

/** The items of a file. Those that the plan has keep their length and their speaker. */
export function withKnownItems(read: Agenda, known: Agenda): Agenda {
  const left = [...known]
  return read.flatMap((item) => {
    const at = left.findIndex(({ title }) => title === item.title)
    return at < 0 ? item : left.splice(at, 1)
  })
}
