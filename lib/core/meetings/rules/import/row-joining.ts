import { joinKept } from "@/lib/core/imports/rules/kept"
import { KEPT_LIMITS } from "@/lib/core/imports/schema/kept"
import type { ToldColumn } from "@/lib/core/imports/schema/list"
import {
  canJoinOnline,
  filledJoinDetails,
  hasJoinDetails,
  JOIN_LIMITS,
  type JoinDetails,
  pickJoinDetails,
} from "@/lib/kernel/joining/details"
import { extractJoinDetails, LONGEST_INVITATION, readInvitation } from "@/lib/kernel/joining/invitation"
import { findLinks } from "@/lib/kernel/joining/links"
import { readsAsOnline, speaksOfOnline } from "@/lib/kernel/joining/words"
import { officeProfile } from "@/lib/kernel/office-profile"
import { type Cell, isFormula, saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import { joinUrlInput } from "../../schema/joining"
import { joiningText, splitInvitation } from "../exchange/invitation"
import { isOnline } from "../places"
import type { ScheduleRow } from "./fields"
import type { ScheduleEntry, SheetRecord } from "./schema"

type Cells = SheetRecord["cells"]

function plain(cell: Cell | undefined): string {
  const text = isFormula(cell) ? "" : textOf(cell).trim()
  return text.length > LONGEST_INVITATION || saysNone(text) ? "" : text
}

/** A meeting number after any words, and a code after any others: Zoom 822 3344 5566 / 909311. */
const NUMBER_AND_CODE = /^([^\d+]{0,40}?)(\d[\d -]{7,14}\d)(?:[^\d]{0,30}?[ :：/]((?=[a-z]{0,11}\d)[a-z\d]{4,12}))?$/iu

/** The details in a cell that is meant for them, where a meeting number needs no label. */
function readJoiningCell(text: string): JoinDetails {
  const { country } = officeProfile()
  const [, lead, number, code] = (findLinks(text).length === 0 && NUMBER_AND_CODE.exec(text)) || []
  const labelled = number
    ? `${lead}\nID ${number}\n${code ? `Passcode: ${code}` : ""}`
    : text.replace(/^(?=\d[\d -]{7,18}\d)/, "ID ")
  return (extractJoinDetails(labelled, "", country) ?? readInvitation(labelled, country)).details
}

/** True for a column that holds an invitation, or meeting numbers under the name of a service. */
export const holdsJoinDetails = ({ heading, sample }: ToldColumn): boolean =>
  sample
    .map(plain)
    .some((text) => extractJoinDetails(text, "") || (isOnline(heading) && readJoiningCell(text).joinNumber))

/** Warns of a cell for joining details by which nobody can join, and keeps its text. */
export function keepUnreadJoining(row: ScheduleRow): void {
  const text = plain(row.values.joinUrl)
  if (text === "" || readsAsOnline(text) === false || canJoinOnline(inOwnColumns(row.values))) return
  const heading = row.source.columns.find(({ use }) => use === "joinUrl")?.heading ?? ""
  row.note("joinUrl", "joining_unread", "warning")
  row.kept = joinKept(row.kept, [{ heading, text: text.slice(0, KEPT_LIMITS.text) }])
}

/** Shows in the preview which joining details were read, and what is left of the remarks. Warns of a passcode alone. */
export function showJoining(row: ScheduleRow, entries: readonly ScheduleEntry[]): void {
  const online = entries.filter(({ joining }) => joining)
  if (online.length === 0) return
  row.show("joinUrl", [...new Set(online.map(({ joining = {} }) => joiningText(joining)))])
  const isUnjoinable = online.some(({ joining }) => !canJoinOnline(joining))
  if (isUnjoinable && row.problems.every(({ code }) => code !== "joining_unread"))
    row.note(null, "passcode_alone", "warning")
  if (row.values.note) row.show("note", [...new Set(online.map(({ note }) => note || "–"))])
}

function inOwnColumns(cells: Cells): Partial<JoinDetails> {
  const link = plain(cells.joinUrl)
  const invited = link === "" ? {} : readJoiningCell(link)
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
  const inRoom = extractJoinDetails(plain(cells.room), "")?.details
  const own = inOwnColumns(cells)
  const {
    joining: inTexts,
    note,
    description,
  } = splitInvitation(texts, { ...inRoom, ...own }, plain(cells.joinUrl) !== "" || speaksOfOnline(plain(cells.room)))
  const joining = pickJoinDetails({ ...inRoom, ...filledJoinDetails(inTexts ?? {}), ...own })
  if (inTexts?.joinDialIn.startsWith(joining.joinDialIn)) joining.joinDialIn = inTexts.joinDialIn
  if (!joinUrlInput.safeParse(joining.joinUrl).success) joining.joinUrl = ""
  if (!hasJoinDetails(joining)) return { cells }
  const rest = inTexts && { ...(texts.note && { note }), ...(texts.description && { description }) }
  return { cells: { ...cells, ...rest }, joining }
}
