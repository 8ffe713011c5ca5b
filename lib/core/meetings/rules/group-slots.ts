import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import type { MeetingPlan } from "../schema"
import { splitGroupTitle } from "./group-title"

/** A meeting of a draft or of a published version. */
type Stored = Pick<MeetingPlan, "id" | "parentId" | "title" | "scopeText" | "note" | "cancelled"> & {
  readonly agenda: readonly unknown[]
} & (Pick<MeetingPlan, "from" | "to"> | { readonly startsAt: string | null; readonly endsAt: string | null })

/** Meetings that several groups hold at the same time, each by itself. */
export type GroupSlot<M> = {
  /** The id of its first meeting. */
  readonly id: string
  readonly title: string
  /** The parent row without a time that gives the slot its title. */
  readonly heading: M | undefined
  readonly members: readonly { readonly meeting: M; readonly group: string }[]
}

/** Two meetings are a slot only if their words say so. From this number on, the pattern is enough. */
const PATTERN_SIZE = 3
const GROUP_WORDS = /代表团|分团|组|讨论|审议|\b(?:break-?out|group|team|table|delegation|discussion)/iu

function spanKey(meeting: Stored): string | null {
  const [start, end] = "from" in meeting ? [meeting.from, meeting.to] : [meeting.startsAt, meeting.endsAt]
  return start === null || end === null ? null : `${start} ${end}`
}

const areDistinct = (names: readonly string[]): boolean => !names.includes("") && new Set(names).size === names.length

/** The slots among meetings with the same parent and time. */
function slotsAmong<M extends Stored>(siblings: readonly M[], heading: M | undefined): Omit<GroupSlot<M>, "id">[] {
  const all = siblings.map((meeting) => ({ meeting, ...splitGroupTitle(meeting.title, meeting.scopeText) }))
  const byTitle = groupedBy(all, ({ shared }) => shared)
  const slots = Array.from(byTitle)
    .filter(([, members]) => members.length > 1 && areDistinct(members.map(({ group }) => group)))
    .filter(
      ([title, members]) =>
        (title !== "" && members.length >= PATTERN_SIZE) ||
        members.every(({ meeting, group }) => GROUP_WORDS.test(`${meeting.title} ${group}`)),
    )
    .map(([title, members]) => ({
      title: title || members.map(({ group }) => group).join(" / "),
      heading: undefined,
      members,
    }))
  if (!heading) return slots
  if (byTitle.size === 1 && slots.length === 1) return [{ title: heading.title, heading, members: all }]
  // Talks with their own abstracts or agendas keep their own lines.
  const plain = siblings.every(({ note, agenda }) => note === "" && agenda.length === 0)
  if (siblings.length < PATTERN_SIZE || !(plain || areDistinct(siblings.map(({ scopeText }) => scopeText))))
    return slots
  return [{ title: heading.title, heading, members: siblings.map((meeting) => ({ meeting, group: meeting.title })) }]
}

/**
 * The slot of each meeting that is in one, by the meeting's id. Meetings with the same parent, start and end form a slot if their
 * titles differ only by the group, or if they stand under one heading. Slots are never stored.
 */
export function findGroupSlots<M extends Stored>(meetings: readonly M[]): ReadonlyMap<string, GroupSlot<M>> {
  const parents = new Set(meetings.map(({ parentId }) => parentId))
  const active = meetings.filter(({ cancelled }) => !cancelled)
  const headings = new Map<string | null, M>(active.filter((row) => spanKey(row) === null).map((row) => [row.id, row]))
  const leaves = active.filter((meeting) => spanKey(meeting) !== null && !parents.has(meeting.id))
  const slots = new Map<string, GroupSlot<M>>()
  for (const siblings of groupedBy(leaves, (meeting) => `${meeting.parentId} ${spanKey(meeting)}`).values()) {
    if (siblings.length < 2) continue
    for (const found of slotsAmong(siblings, headings.get(siblings[0]?.parentId ?? null))) {
      let slot: GroupSlot<M> | undefined
      for (const { meeting } of found.members) {
        slot ??= { ...found, id: meeting.id }
        slots.set(meeting.id, slot)
      }
    }
  }
  return slots
}

/** The slots of a draft, cached for its list of meetings. */
export const draftSlots = oncePer((meetings: readonly MeetingPlan[]) => findGroupSlots(meetings))

/** The lines of a list. A slot stands at its first listed meeting, with the listed members; a single member stays a meeting. */
export function foldSlots<Row extends { readonly id: string }, M extends Stored>(
  listed: readonly Row[],
  slots: ReadonlyMap<string, GroupSlot<M>>,
): { meeting: Row; slot: GroupSlot<M> | undefined }[] {
  const ids = new Set(listed.map(({ id }) => id))
  return Array.from(groupedBy(listed, ({ id }) => slots.get(id)?.id ?? id).values(), (rows) => {
    const meeting = rows[0] as Row
    const slot = rows.length > 1 ? slots.get(meeting.id) : undefined
    return { meeting, slot: slot && { ...slot, members: slot.members.filter((member) => ids.has(member.meeting.id)) } }
  })
}

/** The text that all meetings of a slot have, or "". */
export function sharedText<M>({ members }: GroupSlot<M>, read: (meeting: M) => string): string {
  const [first = "", ...others] = members.map(({ meeting }) => read(meeting))
  return others.every((text) => text === first) ? first : ""
}

type RoomRow = { readonly id: string; readonly group: string; readonly roomId: string | null }

/** The tables of the groups' rooms. Slots with the same groups in the same rooms share one. */
export function groupRoomTables<M extends Pick<MeetingPlan, "id" | "roomId">>(
  slots: readonly GroupSlot<M>[],
): { slots: GroupSlot<M>[]; rows: RoomRow[] }[] {
  const rowsOf = ({ members }: GroupSlot<M>): RoomRow[] =>
    members.map(({ meeting: { id, roomId }, group }) => ({ id, group, roomId }))
  const tables = groupedBy(slots, (slot) =>
    JSON.stringify(
      rowsOf(slot)
        .map(({ group, roomId }) => [group, roomId])
        .sort(),
    ),
  )
  return Array.from(tables.values(), (alike) => ({ slots: alike, rows: alike.slice(0, 1).flatMap(rowsOf) }))
}
