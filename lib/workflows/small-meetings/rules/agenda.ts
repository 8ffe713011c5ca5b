import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { LONGEST_AGENDA_ITEM, MOST_AGENDA_ITEMS } from "../schema"

/** 1. and 一、 and （一）, but not the figures of "3.5 亿元" or "2027 年". */
const NUMBERING =
  /^(?:\d{1,3}\s*[.．](?!\d)|[\d一二三四五六七八九十]{1,3}\s*[、)）]|[(（][\d一二三四五六七八九十]{1,3}[)）])\s*/u

/** The items of a typed agenda, one in each line, without their numbers. */
export function agendaItems(text: string): Outcome<string[]> {
  const titles = text
    .split(/\r\n?|\n/)
    .map((line) => line.trim().replace(NUMBERING, ""))
    .filter((title) => title !== "")
  const fits = titles.length <= MOST_AGENDA_ITEMS && titles.every(({ length }) => length <= LONGEST_AGENDA_ITEM)
  return fits
    ? accept(titles)
    : refuse({ code: "agenda_too_long", items: MOST_AGENDA_ITEMS, length: LONGEST_AGENDA_ITEM })
}
