import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { usesTwelveHours } from "@/lib/kernel/clock-label"
import { shortDay, timeLabel } from "@/lib/kernel/zoned"
import { strokeRanks } from "@/lib/seating/rules/name-order"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import type { SlipsDocument } from "../schema"
import { ems, fitSize, POINTS_PER_MM } from "./fit"
import { absencesOf, assemblyOn, groupToldApart, headOf, type Paper, seatWords } from "./paper"

/**
 * The space on a slip in millimetres (templates/slips.typ): for the meetings, which begin higher where no code is
 * printed, and for the name.
 */
const ROOM = { first: 35.5, next: 43 }
/** The line with the number to ring takes this from them. */
const CONTACT = 3.8
const NAME = { width: 70, height: 6.4 }
/** The two columns together, and that of the time on either clock. */
const COLUMNS = 91
const TIME = { short: 25, long: 28 }
/** The sizes of the meetings in points, the height of a line and the space below a meeting in ems. */
const SIZES = [8.5, 8, 7.5] as const
const LINE = 1.16
const GAP = 0.12

type Row = SlipsDocument["slips"][number]["rows"][number]

/** In millimetres, never too low: a line of Chinese text may end one character early. */
function heightOf({ title, place, seat }: Row, size: number, timeWidth: number): number {
  const em = size / POINTS_PER_MM
  const width = (COLUMNS - timeWidth) / em - (seat === "" ? 0 : ems(seat) * 1.06 + 0.8) - 1
  return (Math.ceil((ems(title) + ems(place) * 0.9 + 0.5) / width) * LINE + GAP) * em
}

/** All meetings in order: on one slip in the largest size in which they fit, or on as many slips as they need. */
function onSlips(rows: readonly Row[], taken: number, timeWidth: number): { size: number; parts: Row[][] } {
  const height = (size: number): number => rows.reduce((sum, row) => sum + heightOf(row, size, timeWidth), 0)
  const size = SIZES.find((candidate) => height(candidate) <= ROOM.first - taken)
  if (size !== undefined) return { size, parts: [[...rows]] }
  const parts: Row[][] = [[]]
  let left = ROOM.first - taken
  for (const row of rows) {
    const needed = heightOf(row, SIZES[0], timeWidth)
    if (needed > left && (parts.at(-1)?.length ?? 0) > 0) {
      parts.push([])
      left = ROOM.next - taken
    }
    parts.at(-1)?.push(row)
    left -= needed
  }
  return { size: SIZES[0], parts }
}

/** By person, the sessions that their slip lists, with their texts. Times are left to the caller, because they are slow to word. */
function slipEntries(paper: Paper): (id: string) => (Omit<Row, "time"> & { startsAt: string })[] {
  const { t, plan } = paper
  const itineraries = itinerariesOf(plan)
  const usedRooms = new Set(plan.meetings.filter(({ cancelled }) => !cancelled).map(({ roomId }) => roomId))
  const venues = new Set(plan.rooms.filter(({ id }) => usedRooms.has(id)).map(({ venueName }) => venueName))
  const placeOf = ({ venue, room }: { venue: string; room: string }): string =>
    venues.size > 1 && !room.startsWith(venue) ? t("room", { venue, room }) : room
  const barred = new Map(plan.meetings.map((meeting) => [meeting.id, absencesOf(paper, meeting).barredIds]))
  const onLeave = t("signIn.onLeave", assemblyOn(paper))
  const openToAll = t("openToAll")
  const online = t("online")
  return (id) =>
    (itineraries.get(id) ?? [])
      .filter((entry) => !entry.cancelled)
      .map((entry) => {
        const excused = entry.away && !barred.get(entry.meetingId)?.has(id)
        return {
          startsAt: entry.startsAt,
          title: entry.title,
          place: entry.remote ? online : placeOf(entry),
          seat: entry.seat ? seatWords(paper, entry.seat) : excused ? onLeave : entry.open ? openToAll : "",
        }
      })
}

/** What each person's slip says, by participation id. */
export function slipValues(paper: Paper): Map<string, unknown> {
  const entriesOf = slipEntries(paper)
  const common = [paper.plan.event.title, paper.contact?.phone ? paper.contact : null]
  return new Map(
    stillListed(paper.plan.people).map((person) => [
      person.id,
      [common, person.name, groupToldApart(paper, person), entriesOf(person.id)],
    ]),
  )
}

/**
 * Personal slips, eight per sheet, by delegation and then by strokes. Each person's slips list every meeting, by time.
 * `codes`: the QR code of the personal link as SVG, by participation id, printed on the first slip. People without one
 * get no code. `only`: slips of these people alone.
 */
export function slipsDocument(
  paper: Paper,
  codes: ReadonlyMap<string, string>,
  only?: ReadonlySet<string>,
): SlipsDocument {
  const { t, plan, locale } = paper
  const { zone } = plan.event
  const itineraries = itinerariesOf(plan)
  const contact = paper.contact?.phone ? t("slipContact", paper.contact) : ""
  const timeWidth = usesTwelveHours(locale) ? TIME.long : TIME.short
  const entriesOf = slipEntries(paper)
  const ranks = strokeRanks(plan.people, plan.event.settings)
  const people = stillListed(plan.people)
    .filter((person) => (itineraries.get(person.id)?.length ?? 0) > 0 && (only?.has(person.id) ?? true))
    .sort(
      (a, b) =>
        Number(a.groupId === null) - Number(b.groupId === null) ||
        a.groupPosition - b.groupPosition ||
        (ranks.get(a.id) ?? 0) - (ranks.get(b.id) ?? 0),
    )
  const slips = people.flatMap((person) => {
    const rows = entriesOf(person.id).map(({ startsAt, ...texts }): Row => {
      const from = new Date(startsAt)
      return { time: `${shortDay(from, zone, locale)} ${timeLabel(from, zone, locale)}`, ...texts }
    })
    const { size, parts } = onSlips(rows, contact === "" ? 0 : CONTACT, timeWidth)
    return parts.map((part, index) => ({
      name: person.name,
      nameSize: Math.min(16, fitSize(person.name, NAME.width, NAME.height)),
      group: groupToldApart(paper, person),
      part: parts.length === 1 ? "" : `${index + 1}/${parts.length}`,
      rows: part,
      size,
      qr: index === 0 ? (codes.get(person.id) ?? "") : "",
    }))
  })
  return {
    head: headOf(paper, t("title.slips", { event: plan.event.title }), ""),
    event: plan.event.title,
    hint: t("slipHint"),
    contact,
    timeWidth,
    slips,
  }
}
