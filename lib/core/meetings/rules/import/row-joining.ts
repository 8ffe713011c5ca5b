import {
  filledJoinDetails,
  hasJoinDetails,
  JOIN_LIMITS,
  type JoinDetails,
  pickJoinDetails,
} from "@/lib/kernel/joining/details"
import { extractJoinDetails, LONGEST_INVITATION, readInvitation } from "@/lib/kernel/joining/invitation"
import { officeProfile } from "@/lib/kernel/office-profile"
import { type Cell, isFormula, saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import { joinUrlInput } from "../../schema/joining"
import { splitInvitation } from "../exchange/invitation"
import type { SheetRecord } from "./schema"

type Cells = SheetRecord["cells"]

function plain(cell: Cell | undefined): string {
  const text = isFormula(cell) ? "" : textOf(cell).trim()
  return text.length > LONGEST_INVITATION || saysNone(text) ? "" : text
}

function inOwnColumns(cells: Cells): Partial<JoinDetails> {
  const link = plain(cells.joinUrl)
  const { country } = officeProfile()
  const invited = link === "" ? {} : (extractJoinDetails(link, "", country) ?? readInvitation(link, country)).details
  const code = (field: "joinNumber" | "joinPasscode"): string =>
    plain(cells[field]).replace(/\s+/g, " ").slice(0, JOIN_LIMITS[field])
  return {
    ...filledJoinDetails(invited),
    ...filledJoinDetails({ joinNumber: code("joinNumber"), joinPasscode: code("joinPasscode") }),
  }
}

/**
 * A row's joining details, from their own columns, its remarks, its description or its room. The texts lose them, because they are
 * printed. An invitation is read by its lines, so this comes before the remarks lose theirs.
 */
export function takeJoiningCells(cells: Cells): { cells: Cells; joining?: JoinDetails } {
  const texts = { note: plain(cells.note), description: plain(cells.description) }
  const { joining: inTexts, note, description } = splitInvitation(texts)
  const inRoom = extractJoinDetails(plain(cells.room), "")?.details
  const joining = pickJoinDetails({ ...inRoom, ...filledJoinDetails(inTexts ?? {}), ...inOwnColumns(cells) })
  if (!joinUrlInput.safeParse(joining.joinUrl).success) joining.joinUrl = ""
  if (!hasJoinDetails(joining)) return { cells }
  const rest = inTexts && { ...(texts.note && { note }), ...(texts.description && { description }) }
  return { cells: { ...cells, ...rest }, joining }
}
