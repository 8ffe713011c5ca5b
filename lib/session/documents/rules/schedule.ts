import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { findGroupSlots, foldSlots, type GroupSlot, sharedText } from "@/lib/core/meetings/rules/group-slots"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { numbered } from "@/lib/kernel/listed"
import { officialFullDay } from "@/lib/kernel/official/dates"
import { weekdaysInWords } from "@/lib/kernel/official/reworded"
import { dayOf, instantOf, minuteOfDay, spanLabel } from "@/lib/kernel/zoned"
import { billedPeople } from "@/lib/session/itineraries/rules/billed"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { ScheduleDocument, ScheduleRow } from "../schema"
import { PARTS_OF_DAY } from "../schema/weekly"
import { ems, POINTS_PER_MM } from "./fit"
import { assemblyOn, headOf, type Paper, placeWords, toldApart } from "./paper"
import { needsSignUp } from "./programme/audience"
import { roomTables } from "./schedule-rooms"

type Tree = { children: Map<string | null, SnapshotMeeting[]>; byId: Map<string, SnapshotMeeting> }

function treeOf(meetings: readonly SnapshotMeeting[]): Tree {
  const byId = new Map(meetings.map((meeting) => [meeting.id, meeting]))
  const children: Tree["children"] = new Map()
  for (const meeting of meetings) {
    const parent = meeting.parentId !== null && byId.has(meeting.parentId) ? meeting.parentId : null
    children.set(parent, [...(children.get(parent) ?? []), meeting])
  }
  return { children, byId }
}

const NOON = 12 * 60
const EVENING = 18 * 60

type Slot = GroupSlot<SnapshotMeeting>

/** The meetings as listed, and the slots by the id of their line. A heading with nothing but slots below it gives way to them. */
function listed(
  meetings: readonly SnapshotMeeting[],
  fold: boolean,
): { meetings: SnapshotMeeting[]; slots: ReadonlyMap<string, Slot> } {
  const slots = findGroupSlots<SnapshotMeeting>(fold ? meetings : [])
  const lines = foldSlots(meetings, slots)
  const needed = new Set(lines.filter(({ slot }) => !slot?.heading).map(({ meeting }) => meeting.parentId))
  const replaced = new Set(lines.map(({ slot }) => slot?.heading?.id).filter((id) => id && !needed.has(id)))
  return {
    slots,
    meetings: lines
      .filter(({ meeting }) => !replaced.has(meeting.id))
      .map(({ meeting, slot }) =>
        slot?.heading && replaced.has(slot.heading.id) ? { ...meeting, parentId: slot.heading.parentId } : meeting,
      ),
  }
}

/** The agenda, the note and the dress code, a line each. */
export const notesOf = ({ t }: Paper, { agenda, note, dress }: SnapshotMeeting): string[] => [
  ...numbered(agenda.map(({ title, speaker }) => (speaker ? t("agendaItem", { title, speaker }) : title))),
  ...[note, dress].filter((text) => text !== ""),
]

function wordDetails(paper: Paper, meeting: SnapshotMeeting): Pick<ScheduleRow, "people" | "chair" | "notes"> {
  const { t } = paper
  // Outside a congress the column is that of speakers and chairs.
  const chairs = !ASSEMBLIES[assemblyOn(paper).assembly].followsCongressRules
    ? billedPeople(meeting, (id) => toldApart(paper, id)).flatMap(({ names }) => names)
    : meeting.chairText
      ? [meeting.chairText]
      : meeting.chair.slice(0, 3).flatMap((id) => toldApart(paper, id) || [])
  return {
    people: meeting.open ? t("openToAll") : needsSignUp(meeting) ? t("programme.signUp") : meeting.scopeText,
    chair: chairs.join(t("comma")),
    notes: notesOf(paper, meeting),
  }
}

/** The line of a slot. It says once what all groups share, and names the group beside any other note. */
function slotRow(paper: Paper, slot: Slot): Partial<ScheduleRow> {
  const { t } = paper
  const heading = slot.heading && wordDetails(paper, slot.heading)
  const groups = slot.members.map(({ meeting, group }) => ({ group, notes: wordDetails(paper, meeting).notes }))
  const notes = groups.flatMap(({ group, notes: own }) =>
    own.map((note) =>
      groups.every((other) => other.notes.includes(note)) ? note : t("agendaItem", { title: note, speaker: group }),
    ),
  )
  return {
    title: slot.title,
    place: t("roomsBelow"),
    people:
      slot.heading?.scopeText || sharedText(slot, (meeting) => wordDetails(paper, meeting).people) || t("byGroup"),
    chair: heading?.chair || sharedText(slot, (meeting) => wordDetails(paper, meeting).chair),
    notes: [...new Set([...(heading?.notes ?? []), ...notes])],
  }
}

/**
 * 日程表: one table per day. A meeting inside another one is indented below it. A heading without a time appears on
 * every day with one of its meetings. Unscheduled meetings come last. `fold`: parallel meetings of delegations are one
 * line, with their rooms in a table at the end.
 */
export function scheduleDocument(paper: Paper, { fold = true } = {}): ScheduleDocument {
  const { t, plan, locale } = paper
  const { zone } = plan.event
  const { meetings, slots } = listed(plan.meetings, fold)
  const tree = treeOf(meetings)
  const partOf = (startsAt: string): string => {
    const minute = minuteOfDay(new Date(startsAt), zone)
    return t(`part.${minute < NOON ? "morning" : minute < EVENING ? "afternoon" : "evening"}`)
  }
  const dayOfMeeting = (meeting: SnapshotMeeting) =>
    meeting.startsAt === null ? null : dayOf(new Date(meeting.startsAt), zone)

  const rowOf = (meeting: SnapshotMeeting, depth: number): ScheduleRow => ({
    part: meeting.startsAt ? partOf(meeting.startsAt) : "",
    time:
      meeting.startsAt && meeting.endsAt
        ? weekdaysInWords(spanLabel(new Date(meeting.startsAt), new Date(meeting.endsAt), zone, locale))
        : "",
    depth,
    title: meeting.cancelled ? t("cancelled", { title: meeting.title }) : meeting.title,
    place: roomIdsOf(meeting)
      .map((id) => placeWords(paper, id))
      .join(" + "),
    ...wordDetails(paper, meeting),
    cancelled: meeting.cancelled,
  })

  const lineOf = (meeting: SnapshotMeeting, depth: number): ScheduleRow => {
    const slot = slots.get(meeting.id)
    return { ...rowOf(meeting, depth), ...(slot && slotRow(paper, slot)) }
  }
  /** The part of the tree that belongs to one day (null: unscheduled), by time. */
  const rowsOf = (day: string | null, parent: string | null, depth: number): { at: string; rows: ScheduleRow[] }[] =>
    (tree.children.get(parent) ?? [])
      .map((meeting) => {
        const own = dayOfMeeting(meeting) === day
        const below = rowsOf(day, meeting.id, 0)
        const shown = (own && (day !== null || !hasTimes(meeting))) || (below.length > 0 && meeting.startsAt === null)
        const inner = shown ? rowsOf(day, meeting.id, depth + 1) : rowsOf(day, meeting.id, depth)
        const at = own ? (meeting.startsAt ?? "") : (inner[0]?.at ?? "")
        return { at, rows: [...(shown ? [lineOf(meeting, depth)] : []), ...inner.flatMap(({ rows }) => rows)] }
      })
      .filter(({ rows }) => rows.length > 0)
      .sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0))

  function hasTimes(meeting: SnapshotMeeting): boolean {
    return (tree.children.get(meeting.id) ?? []).some((child) => child.startsAt !== null || hasTimes(child))
  }

  const days = [...new Set(meetings.map(dayOfMeeting))].filter((day) => day !== null).sort()
  const tables = days.map((day) => {
    const noon = instantOf(day, "12:00", zone)
    return {
      title: noon ? officialFullDay(noon, zone, locale) : day,
      rows: rowsOf(day, null, 0).flatMap(({ rows }) => rows),
    }
  })
  const open = rowsOf(null, null, 0).flatMap(({ rows }) => rows)
  return {
    head: headOf(paper, t("title.schedule", { event: plan.event.title }), ""),
    columns: {
      time: t("column.time"),
      title: t("column.meeting"),
      place: t("column.place"),
      people: t("column.people"),
      chair: t("column.chair", assemblyOn(paper)),
    },
    partWidth: 4 + Math.max(...PARTS_OF_DAY.map((part) => (ems(t(`part.${part}`)) * 9.6) / POINTS_PER_MM)),
    days: open.length > 0 ? [...tables, { title: t("unscheduled"), rows: open }] : tables,
    rooms: roomTables(paper, [...new Set(slots.values())]),
    roomsTitle: t("roomsTitle"),
  }
}
