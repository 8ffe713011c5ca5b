import type { ImportRow } from "@/lib/core/imports/rules/row"
import { takesAbove } from "@/lib/core/imports/rules/row"
import type { FileNote } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import { isCongressOffice } from "@/lib/kernel/office-profile"
import { FIRST_FLOOR, splitAddress, splitLocation } from "./address"
import { tidy } from "./cells"

/** The venue of rooms in the office's own building. Outside a congress's office it has no name until the user gives one. */
const ownVenue = (): string => (isCongressOffice() ? "机关" : "")

/** Words of titles, and of the names that programs give to sheets and files. */
const TITLE_WORD = new RegExp(
  "会议室|会场|房间|场地|场馆|一览|清单|名单|台账|明细|汇总|列表|信息|情况|模板|数据|导[入出]|粘贴|副本|新建|未命名|无标题|工作簿|文档|附件|表格|表[\\s\\d一二三四五()]*$|" +
    "(?<![a-z])(?:sheet|table|(?:work)?book|room|venue|list|data|pasted|untitled|export|import|copy|file)s?(?![a-z])",
  "iu",
)

/** The venue that a sheet or a file is named after: 云溪宾馆, also in 云溪宾馆会议室一览表. "" for Sheet1, 会议室一览表 or 三楼. */
function venueOfSheet(sheet: string): string {
  const name = sheet.trim()
  const titleAt = name.search(TITLE_WORD)
  if (titleAt >= 0) return splitLocation(name.slice(0, titleAt)).building
  return /\p{L}/u.test(name.replace(FIRST_FLOOR, "")) ? name : ""
}

/** Whether a text that stands by itself, as a group's row does, is a building and nothing more. */
export const isVenueName = (text: string): boolean =>
  text.length <= 20 && !/[\s:：]/u.test(text) && !TITLE_WORD.test(text) && splitLocation(text).building === text

type Row = ImportRow<{ venue?: string; name?: string; location?: string; address?: string }>
export type KnownRoom = { readonly name: string; readonly venueName: string; readonly address: string }

/** So many rooms are named in a note. */
const NAMED = 50

/** The venue that a row's cell, its sheet's name, its location or the title gives. "" for none. `venues`: those with a room of its name. */
function venueWritten(row: Row, venues: readonly string[]): string | undefined {
  if (row.hasColumn("venue")) return row.need("venue", { orNone: true, isAssumed: true }) ?? row.need("venue")
  if (row.values.venue !== undefined) return row.values.venue
  const isTaken = (value: string): boolean => value !== "" && takesAbove(row, "venue", value)
  const ofSheet = venueOfSheet(row.section.table.sheet).slice(0, 60)
  // An office may have a venue with the whole name of the sheet, whose rooms must not be made again.
  if (!venues.includes(ofSheet) && venues.includes(row.section.table.sheet.trim()))
    return row.section.table.sheet.trim()
  if (isTaken(ofSheet)) return ofSheet
  const { building } = splitLocation(row.values.location ?? "")
  const title = row.above.find(
    (text) => text !== row.section.table.sheet && text.length < 60 && TITLE_WORD.test(text) && !/[:：.]/u.test(text),
  )
  const ofTitle = venueOfSheet(title?.replace(/^20\d\d年度?/u, "") ?? "")
  return building.slice(0, 60) || (ofTitle !== ofSheet && isTaken(ofTitle) ? ofTitle : "")
}

/**
 * Venues for new rooms that have only an address. One site is the office's own. Where there are several, each is the known venue at that
 * address, or else is named after its building or itself.
 */
function venuesAtAddresses(
  rows: readonly Row[],
  isKnown: (row: Row) => boolean,
  known: readonly KnownRoom[],
): Map<Row, string> {
  const siteOf = ({ address }: { address?: string }): string => splitAddress(tidy(address)).site
  const bySite = groupedBy(rows, ({ values }) => siteOf(values))
  bySite.delete("")
  const own = known.find(({ venueName, address }) => venueName === ownVenue() && address !== "")
  const isAlone = new Set([...bySite.keys(), ...(own ? [siteOf(own)] : [])]).size < 2
  const venues = new Map<Row, string>()
  for (const [site, there] of bySite) {
    const buildings = [...there.map(({ values }) => values.name ?? ""), site].map(
      (text) => splitLocation(text).building,
    )
    const neighbour = there.find(isKnown)
    const stored = known.find((room) => (neighbour ? tidy(room.name) === neighbour.values.name : siteOf(room) === site))
    const venue = stored?.venueName ?? (isAlone ? "" : (buildings.find((name) => name.length > 2) ?? site).slice(0, 60))
    for (const row of there) if (!isKnown(row)) venues.set(row, venue)
  }
  return venues
}

/**
 * The venue of each row. Where the file names none, it is the one that has a room of that name, or else the office's own. Among several,
 * the office's own counts, then the one with most rooms of the file. The user is asked when that does not decide.
 */
export function venuesOf(
  rows: readonly Row[],
  known: readonly KnownRoom[],
  defaultVenue: string = ownVenue(),
): { venues: Map<object, string>; notes: FileNote[] } {
  const namesakes = groupedBy(known, ({ name }) => tidy(name))
  const having = ({ values }: Row): string[] =>
    (namesakes.get(values.name ?? "") ?? []).map(({ venueName }) => venueName)
  const written = new Map(rows.map((row) => [row, venueWritten(row, having(row))]))
  const unplaced = rows.filter((row) => written.get(row) === "")
  const atAddress = venuesAtAddresses(unplaced, (row) => having(row).length > 0, known)
  const votes = groupedBy(unplaced.flatMap(having), (venue) => venue)
  const votesFor = (venue: string): number => votes.get(venue)?.length ?? 0
  const likeliest = (row: Row): string | undefined => {
    const all = having(row)
    if (all.length === 0 || all.includes(defaultVenue)) return atAddress.get(row) || defaultVenue
    const most = Math.max(...all.map(votesFor))
    const best = all.filter((venue) => votesFor(venue) === most)
    if (best.length === 1) return best[0]
    const options = best.map((id) => ({ id, label: id }))
    return row.ask(
      "venue",
      { key: `venue:${best.join("|")}`.slice(0, 280), code: "venue", options, lasting: [] },
      row.values.name,
    )
  }
  const venues = new Map<object, string>()
  for (const [row, named] of written) {
    const venue = named === "" ? likeliest(row) : named
    if (venue === undefined) continue
    venues.set(row, venue)
    if (!row.hasColumn("venue")) row.show("venue", [venue])
  }
  const assumed = unplaced.filter((row) => venues.get(row))
  const notes = [...groupedBy(assumed, (row) => venues.get(row) ?? "")].map(([venue, own]) => {
    const list = [...new Set(own.map(({ values }) => values.name ?? ""))].slice(0, NAMED)
    return { code: "venue_assumed", data: { venue, rooms: { list } } }
  })
  return { venues, notes }
}
