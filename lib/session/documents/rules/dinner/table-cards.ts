import type { DocumentInput } from "../../schema"
import type { TableCardsDocument } from "../../schema/dinner"
import type { Paper } from "../paper"
import { findDinner, guestHead, isBareNumber, sheetOf, withHonorific } from "./dinner"

/** A folded card for each table of a dinner, or for the tables in `only`. Null when there is none. */
export function tableCardsDocument(
  paper: Paper,
  meetingId: string,
  { guests }: Pick<DocumentInput, "guests">,
  only?: ReadonlySet<string>,
): TableCardsDocument | null {
  const dinner = findDinner(paper, meetingId)
  const tables = dinner?.tables.filter(({ id }) => only?.has(id) ?? true) ?? []
  if (!dinner || tables.length === 0) return null
  return {
    head: guestHead(paper, dinner.meeting, "table-cards"),
    sheet: sheetOf("a4"),
    cards: tables.map((table) => ({
      word: isBareNumber(table.label) ? paper.t("dinner.table") : "",
      label: table.label,
      name: table.name ?? "",
      guests: guests === "listed" ? table.guests.map(({ id, name }) => withHonorific(paper, id, name)) : [],
    })),
  }
}
