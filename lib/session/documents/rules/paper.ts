import type { Say } from "next-intl"
import { type Assembly, usualEventType } from "@/lib/core/events/rules/assembly"
import { displayNames, shortAdditions } from "@/lib/core/people/rules/display-names"
import type { Participant } from "@/lib/core/people/schema"
import type { BarredAbsence } from "@/lib/core/presence/rules/bars"
import { scopeCovers } from "@/lib/core/presence/rules/scope"
import { isFloorNumber, namesFloor } from "@/lib/core/venues/rules/floor"
import { seatValues } from "@/lib/core/venues/rules/seat-name"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import { type Locale, languageOf } from "@/lib/kernel/locale"
import { weekdaysInWords } from "@/lib/kernel/official/reworded"
import { titleWords } from "@/lib/kernel/official/title"
import { oncePer, Recent } from "@/lib/kernel/recent"
import { dayLabel, momentLabel, spanLabel } from "@/lib/kernel/zoned"
import { unrankedIn } from "@/lib/seating/rules/unranked"
import type { PlanSnapshot, SeatLabel, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { DocumentHead } from "../schema"
import type { PrintBrand } from "../schema/brand"
import type { Diner } from "../schema/dinner"

/** How the ids of seats in the first row of the stage begin. */
const STAGE_FRONT = "stage/0/"

export type DocumentWords = Say<"documents">

/** The plan to print from, with its version, the date and the language. */
export type Paper = {
  readonly plan: PlanSnapshot
  /** Null = the draft, or a release. */
  readonly version: number | null
  /** 定稿: the release of one meeting's seating plan. If it has not been approved, every page says so. */
  readonly release?: { readonly number: number; readonly approved: boolean } | null
  /** Of a small meeting, whose papers name no version and are final as soon as it is made. */
  readonly small?: boolean
  /** Only its members may read its titles, so a picture for a group has none. */
  readonly isRestricted?: boolean
  /** Whose meeting it is; a congress where nothing says so. */
  readonly assembly?: Assembly
  /** The absences that are no leave. */
  readonly barred?: readonly BarredAbsence[]
  /** Meals and needs by participation id, if marks are wanted and the reader may see them. */
  readonly diners?: ReadonlyMap<string, Diner>
  /** Honorifics by participation id, if they are wanted. */
  readonly honorifics?: ReadonlyMap<string, string>
  /** The contact that the event names now. */
  readonly contact?: { readonly name: string; readonly phone: string }
  /** For papers that attendees see. */
  readonly brand?: PrintBrand
  readonly now: Date
  /** Who prints, for the file's properties. */
  readonly author?: string
  readonly locale: Locale
  readonly t: DocumentWords
}

/** The source of a document: "第3版", "定稿第2稿", or "" for the draft. */
export function sourceWords({
  t,
  version,
  release,
  small,
}: Pick<Paper, "t" | "version" | "release" | "small">): string {
  if (small) return ""
  if (release) return t("release", { number: release.number })
  return version === null ? "" : t("version", { number: version })
}

/** True when the document is final: published or approved. Drafts and unapproved releases are not. */
export const isFinal = ({ version, release, small = false }: Pick<Paper, "version" | "release" | "small">): boolean =>
  release ? release.approved : small || version !== null

export function headOf(paper: Paper, title: string, subtitle: string): DocumentHead {
  const { t, now, plan, locale, release } = paper
  const printed = t("printed", { time: momentLabel(now, plan.event.zone, locale) })
  return {
    lang: languageOf(locale),
    title,
    titleWords: titleWords(title),
    // The title of a small meeting is that of its event.
    subtitle: paper.small && subtitle === plan.event.title ? "" : subtitle,
    author: paper.author ?? "",
    stamp: [sourceWords(paper), printed].filter((text) => text !== "").join(" · "),
    draft: isFinal(paper) ? "" : t(release ? "unapproved" : "draft"),
    page: t("page", { page: "{page}", pages: "{pages}" }),
  }
}

export const meetingOf = (paper: Paper, meetingId: string): SnapshotMeeting | null =>
  paper.plan.meetings.find((meeting) => meeting.id === meetingId) ?? null

/** "1月13日（星期三）8:30至10:30", or the text for "no time yet". */
export function timeWords({ plan, locale, t }: Paper, meeting: SnapshotMeeting): string {
  if (!meeting.startsAt || !meeting.endsAt) return t("unscheduled")
  const from = new Date(meeting.startsAt)
  const to = new Date(meeting.endsAt)
  return weekdaysInWords(`${dayLabel(from, plan.event.zone, locale)} ${spanLabel(from, to, plan.event.zone, locale)}`)
}

/** "人民会堂大礼堂（1层）", or "" without a room. A floor is a number or text (一楼, 西附楼). */
export function placeWords({ plan, t }: Paper, roomId: string | null): string {
  const room = plan.rooms.find((candidate) => candidate.id === roomId)
  if (!room) return ""
  const named = room.name.startsWith(room.venueName) ? room.name : t("room", { venue: room.venueName, room: room.name })
  if (room.floor === "" || namesFloor(room.name, room.floor)) return named
  const floor = isFloorNumber(room.floor) ? t("floor", { floor: room.floor }) : room.floor
  return t("place", { room: named, floor })
}

/** Seats in words, by translator: a hall has thousands, and each stands in many documents. */
const wordedSeats = oncePer((_: DocumentWords) => new Recent<string>(12_000))

/** "7排5座", "主席台1排9座", "3桌5座". */
export function seatWords({ t }: Pick<Paper, "t">, seat: SeatName): string {
  const worded = wordedSeats(t)
  const key = [seat.section, seat.row, seat.label, seat.at].join("\n")
  return worded.get(key) ?? worded.set(key, t(seat.section === "" ? "seat" : "seatIn", seatValues(seat)))
}

/** The seats of one meeting by participation id. */
export function seatsOf({ plan }: Paper, meetingId: string): Map<string, SeatLabel> {
  const found = plan.seating.find((seating) => seating.meetingId === meetingId)
  return new Map(found?.seats.map(({ participationId, ...seat }) => [participationId, seat]))
}

/** What is said of an order on the stage that is a guess, because people in its first row have no rank; "" if it is none. */
export function rankWords({ plan, t }: Paper, meetingId: string): string {
  const seats = plan.seating.find((seating) => seating.meetingId === meetingId)?.seats ?? []
  const row = new Set(seats.flatMap((seat) => (seat.seatId.startsWith(STAGE_FRONT) ? seat.participationId : [])))
  const count = unrankedIn(plan.people.filter(({ id }) => row.has(id))).length
  return count === 0 ? "" : t("unranked", { count })
}

/**
 * Who does not come to the meeting although it is for them, and their substitutes. `remarks`: what a list says of both.
 * `partners`: the name of the other.
 */
export function absencesOf(paper: Paper, { id: meetingId, startsAt, away = [] }: SnapshotMeeting) {
  const occasion = { meetingId, startsAt: startsAt === null ? null : new Date(startsAt) }
  const barred = (paper.barred ?? []).filter(({ scope }) => scopeCovers(scope, occasion))
  const barredIds = new Set(barred.map(({ participationId }) => participationId))
  const nameOf = (id: string | null): string => (id === null ? "" : toldApart(paper, id))
  const remarks = new Map<string, string>()
  const partners = new Map<string, string>()
  for (const { participationId, standing, substituteId } of away) {
    const name = nameOf(substituteId)
    const { t } = paper
    remarks.set(
      participationId,
      standing === "onLeave" || name === ""
        ? t("signIn.onLeave", assemblyOn(paper))
        : t("signIn.represented", { name }),
    )
    if (substituteId === null) continue
    remarks.set(substituteId, t("signIn.standsFor", { name: nameOf(participationId) }))
    partners.set(participationId, name).set(substituteId, nameOf(participationId))
  }
  for (const { participationId, bar } of barred) remarks.set(participationId, paper.t(`signIn.bars.${bar}`))
  return {
    barredIds,
    away: new Set(away.map((absence) => absence.participationId)),
    onLeave: new Set(away.flatMap((absence) => (absence.standing === "onLeave" ? absence.participationId : []))),
    substitutes: new Set(away.flatMap((absence) => absence.substituteId ?? [])),
    remarks,
    partners,
  }
}

const indexed = oncePer((people: readonly Participant[]) => new Map(people.map((person) => [person.id, person])))

export const peopleById = ({ plan }: Paper): ReadonlyMap<string, Participant> => indexed(plan.people)

/** Computes names once for a list of people and a kind of event. */
function cachedNames(
  compute: (people: readonly Participant[], assembly?: Assembly) => Map<string, string>,
): (paper: Paper) => Map<string, string> {
  const cacheFor = oncePer((_: readonly Participant[]) => new Map<Assembly, Map<string, string>>())
  return ({ plan: { people }, assembly = usualEventType() }) => {
    const names = cacheFor(people).get(assembly) ?? compute(people, assembly)
    cacheFor(people).set(assembly, names)
    return names
  }
}

const fullNames = cachedNames(displayNames)
const additionsInGroups = cachedNames((people, assembly) =>
  shortAdditions(
    people,
    ({ groupShortName, groupName, category }) => groupShortName || groupName || category,
    assembly,
  ),
)
const additions = cachedNames((people, assembly) => shortAdditions(people, undefined, assembly))

/** A name with an addition if the event has a namesake: 王伟（城关）. "" for somebody who is not in the plan. */
export const toldApart = (paper: Paper, id: string): string => fullNames(paper).get(id) ?? ""

/** The addition alone, kept short; "" without a namesake. */
export const shortAddition = (paper: Paper, id: string): string => additions(paper).get(id) ?? ""

/** `groupWords`, with an addition if the delegation has a namesake: 城关（农业局）. For papers that print it beside the name. */
export function groupToldApart(paper: Paper, person: Participant): string {
  const addition = additionsInGroups(paper).get(person.id)
  return addition ? paper.t("withAddition", { text: groupWords(paper, person), addition }) : groupWords(paper, person)
}

/** The short name of the delegation (城关), otherwise the category (列席, 特邀 …). */
export const groupWords = (paper: Paper, person: Participant): string =>
  person.groupShortName || person.groupName || categoryWords(paper, person.category)

/** `groupToldApart` for a list of names. At an ordinary event it leaves out that somebody is an attendee or a guest. */
export const groupNote = (paper: Paper, person: Participant): string =>
  isPlainAttendee(paper, person) ? shortAddition(paper, person.id) : groupToldApart(paper, person)

export const isPlainAttendee = (paper: Paper, { category, groupName }: Participant): boolean =>
  paper.assembly === "ordinary" && (category === "DEPUTY" || category === "INVITED") && groupName === ""

/** The unit whose place somebody fills, or else their employer. */
export const representedUnit = ({ forUnit, unit }: Participant): string => forUnit ?? unit

/** The values for a message that is worded by whose meeting it is. */
export const assemblyOn = ({ assembly = "congress" }: Paper): { assembly: Assembly } => ({ assembly })

export const categoryWords = (paper: Paper, category: Participant["category"]): string =>
  paper.t(`category.${category}`, assemblyOn(paper))
