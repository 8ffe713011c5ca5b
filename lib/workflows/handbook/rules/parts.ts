import type { Say } from "next-intl"
import type { HandbookPart, HandbookTable } from "@/lib/core/contracts/handbook"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { nameOrder } from "@/lib/core/people/rules/name-order"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import { CATEGORIES, type Category, type Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { fullDayLabel, shortDay, spanLabel, timeOf } from "@/lib/kernel/zoned"
import {
  assemblyOn,
  categoryWords,
  type Paper,
  peopleById,
  placeWords,
  seatsOf,
  seatWords,
  toldApart,
} from "@/lib/session/documents/rules/paper"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"

/** Those who only listen or report get the notes and their own meetings, and no list of people. */
const getsLists = (readers: Category): boolean => readers !== "AUDITOR" && readers !== "PRESS"

type Timed = SnapshotMeeting & { readonly startsAt: string; readonly endsAt: string }
type Ground = {
  readonly paper: Paper
  readonly t: Say<"handbook">
  readonly meetings: readonly Timed[]
  readonly people: readonly Participant[]
}

/** So many meetings at one time under one heading are one line of the schedule, and have their rooms in a part of their own. */
const PARALLEL = 3

/** Deputies and staff are shown all meetings, and the others those to which somebody of their category comes. */
function meetingsFor(paper: Paper, readers: Category): Timed[] {
  const people = peopleById(paper)
  const isTheirs = ({ attend, chair, speak }: SnapshotMeeting): boolean =>
    readers === "DEPUTY" ||
    readers === "STAFF" ||
    [attend, chair, speak].some((ids) => ids.some((id) => people.get(id)?.category === readers))
  return paper.plan.meetings
    .filter(
      (meeting): meeting is Timed =>
        !meeting.cancelled && meeting.startsAt !== null && meeting.endsAt !== null && isTheirs(meeting),
    )
    .sort((a, b) => a.startsAt.localeCompare(b.startsAt))
}

const atOneTime = (meetings: readonly Timed[]): Timed[][] =>
  [
    ...groupedBy(meetings, ({ id, parentId, startsAt, endsAt }) => `${parentId ?? id} ${startsAt} ${endsAt}`).values(),
  ].flatMap((own) => (own.length >= PARALLEL ? [own] : own.map((meeting) => [meeting])))
const headingOf = ({ plan }: Paper, { parentId }: Timed): string =>
  plan.meetings.find(({ id }) => id === parentId)?.title ?? ""

const agenda = ({ meetings, t }: Ground): HandbookTable[] =>
  meetings.map(({ id, title, agenda: items }) => ({
    title,
    columns: [
      ["", 1],
      ["", 16],
    ],
    rows: items.map(({ title: item, speaker }, at) => ({
      key: `${id} ${items.findIndex((other) => other.title === item) === at ? item : at}`,
      cells: [`${at + 1}.`, speaker ? t("spokenBy", { item, speaker }) : item],
    })),
  }))

function schedule({ paper, meetings, t }: Ground): HandbookTable[] {
  const { locale, plan } = paper
  const { zone } = plan.event
  const rows = atOneTime(meetings).flatMap(([first, ...others]) => {
    if (!first) return []
    const from = new Date(first.startsAt)
    const time = spanLabel(from, new Date(first.endsAt), zone, locale)
    const cells =
      others.length > 0
        ? [time, headingOf(paper, first), t("seeRooms"), ""]
        : [
            time,
            [first.title, first.dress].filter(Boolean).join("\n"),
            placeWords(paper, first.roomId),
            first.scopeText,
          ]
    return { day: fullDayLabel(from, zone, locale), key: first.id, cells }
  })
  const columns = [
    [paper.t("column.time"), 22],
    [paper.t("column.meeting"), 38],
    [paper.t("column.place"), 30],
    [paper.t("column.people"), 26],
  ] as const
  return Array.from(
    groupedBy(rows, ({ day }) => day),
    ([title, own]) => ({ title, columns, rows: own }),
  )
}

function discussionRooms({ paper, meetings }: Ground): HandbookTable[] {
  const { locale, plan } = paper
  return atOneTime(meetings).flatMap((own) => {
    const [first] = own
    if (!first || own.length < PARALLEL) return []
    const from = new Date(first.startsAt)
    return {
      title: `${shortDay(from, plan.event.zone, locale)} ${timeOf(from, plan.event.zone)} ${headingOf(paper, first)}`,
      columns: [
        [paper.t("column.meeting"), 1],
        [paper.t("column.place"), 1],
      ],
      rows: own.map(({ id, title, roomId }) => ({ key: id, cells: [title, placeWords(paper, roomId)] })),
    }
  })
}

/** Those who lead a group stand first in its list, the head before the deputy heads. */
const dutyPlace = ({ duty }: Participant): number => (duty === "" ? 2 : duty.startsWith("副") ? 1 : 0)

const lists = ({ paper, t }: Ground, people: readonly Participant[]): HandbookTable[] =>
  Array.from(
    groupedBy(people, ({ groupName, category }) => groupName || categoryWords(paper, category)),
    ([title, own]) => ({
      title,
      columns: [
        [paper.t("column.name"), 7],
        [own[0]?.category === "STAFF" ? t("teamDuty") : paper.t("column.duty", assemblyOn(paper)), 5],
        [paper.t("column.post"), 20],
      ],
      rows: [...own]
        .sort((a, b) => dutyPlace(a) - dutyPlace(b))
        .map(({ id, duty, unit, post }) => ({
          key: id,
          cells: [toldApart(paper, id), duty, unitAndPost({ unit, post })],
        })),
    }),
  )

/** A plenary in which most keep their seats from the last full list of its hall has only the seats that differ. */
function seats({ paper, meetings, people, t }: Ground): HandbookTable[] {
  const lastFull = new Map<string, { readonly title: string; readonly seats: ReturnType<typeof seatsOf> }>()
  return meetings.filter(isPlenary).flatMap(({ id: meetingId, title }): HandbookTable[] => {
    const hallId = paper.plan.seating.find((seating) => seating.meetingId === meetingId)?.hallId
    const own = seatsOf(paper, meetingId)
    const usual = lastFull.get(hallId ?? "")
    const rows = people.flatMap(({ id }) => {
      const seat = own.get(id)
      if (!seat) return []
      const moved = usual?.seats.get(id)?.seatId !== seat.seatId
      return { key: `${meetingId} ${id}`, cells: [toldApart(paper, id), seatWords(paper, seat)], moved }
    })
    if (!hallId || rows.length === 0) return []
    const columns = [
      [paper.t("column.name"), 1],
      [paper.t("column.seat"), 1],
    ] as const
    const moved = rows.filter((row) => row.moved)
    if (!usual || moved.length * 2 > rows.length) {
      lastFull.set(hallId, { title, seats: own })
      return [{ title, columns, abreast: 2, rows }]
    }
    const first = usual.title
    return moved.length > 0
      ? [{ title: t("seatsBeside", { meeting: title, first }), columns, abreast: 2, rows: moved }]
      : [{ title, columns: [["", 1]], rows: [{ key: meetingId, cells: [t("seatsAs", { first })] }] }]
  })
}

/** The parts that come from the plan, and the notes. */
export function planParts(paper: Paper, t: Say<"handbook">, readers: Category, notes: string): HandbookPart[] {
  const byGroup = nameOrder(getsLists(readers) ? paper.plan.people : [], paper.plan.event.settings)
  const place = ({ category, groupId, groupPosition }: Participant): number =>
    CATEGORIES.indexOf(category) * 1e6 + (groupId ? groupPosition : 1e5)
  const people = byGroup.sort((a, b) => place(a) - place(b))
  const context = { paper, t, meetings: meetingsFor(paper, readers), people }
  const paragraphs = [...new Set(notes.split("\n").flatMap((line) => line.trim() || []))]
  const parts = {
    notes: [
      10,
      [
        {
          title: "",
          columns: [["", 1]],
          rows: paragraphs.map((text, at) => ({ key: String(at), cells: [`${text}\n`] })),
        },
      ],
    ],
    agenda: [20, agenda(context)],
    schedule: [30, schedule(context)],
    lists: [
      40,
      lists(
        context,
        people.filter(({ category }) => getsLists(category) && category !== "STAFF"),
      ),
    ],
    seats: [50, seats(context)],
    discussionRooms: [60, discussionRooms(context)],
    staff: [
      100,
      lists(
        context,
        people.filter(({ category }) => category === "STAFF"),
      ),
    ],
  } satisfies Record<string, [number, HandbookTable[]]>
  return (Object.keys(parts) as (keyof typeof parts)[]).map((key) => ({
    key,
    order: parts[key][0],
    title: t(`parts.${key}`),
    tables: parts[key][1],
  }))
}
