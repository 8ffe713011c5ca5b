import type { Say } from "next-intl"
import type { HandbookPart, HandbookTable } from "@/lib/core/contracts/handbook"
import {
  findGroupSlots,
  foldSlots,
  type GroupSlot,
  groupRoomTables,
  sharedText,
} from "@/lib/core/meetings/rules/group-slots"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { attachedAmong } from "@/lib/core/people/rules/listed-group"
import { nameOrder } from "@/lib/core/people/rules/name-order"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import { CATEGORIES, type Category, type Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { fullDayLabel, spanLabel } from "@/lib/kernel/zoned"
import { sortByPrecedence } from "@/lib/seating/rules/stage-people"
import { areMostlyLatin } from "@/lib/session/documents/rules/latin-names"
import {
  assemblyOn,
  categoryWords,
  type Paper,
  peopleById,
  placeWords,
  toldApart,
} from "@/lib/session/documents/rules/paper"
import { slotCaption } from "@/lib/session/documents/rules/schedule-rooms"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { seatTables } from "./seats"

/** Those who only listen or report get the notes and their own meetings, and no list of people. */
const getsLists = (readers: Category): boolean => readers !== "AUDITOR" && readers !== "PRESS"

type Timed = SnapshotMeeting & { readonly startsAt: string; readonly endsAt: string }
type Ground = {
  readonly paper: Paper
  readonly t: Say<"handbook">
  readonly meetings: readonly Timed[]
  readonly people: readonly Participant[]
}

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

const linesOf = ({ paper, meetings }: Ground): { meeting: Timed; slot: GroupSlot<SnapshotMeeting> | undefined }[] =>
  foldSlots(meetings, findGroupSlots(paper.plan.meetings))

const itemsOf = ({ id, title, agenda: items }: SnapshotMeeting, { t }: Ground): HandbookTable => ({
  title,
  columns: [
    ["", 1],
    ["", 16],
  ],
  subject: 1,
  rowsAre: "item",
  rows: items.map(({ title: item, speaker }, at) => ({
    key: `${id} ${items.findIndex((other) => other.title === item) === at ? item : at}`,
    cells: [`${at + 1}.`, speaker ? t("spokenBy", { item, speaker }) : item],
  })),
})

/** A slot has its usual agenda once, followed by the groups that have another. */
const agendas = (context: Ground): HandbookTable[] =>
  linesOf(context).flatMap(({ meeting, slot }) => {
    if (!slot) return [itemsOf(meeting, context)]
    const alike = groupedBy(
      slot.members.map((member) => member.meeting),
      ({ agenda }) => JSON.stringify(agenda),
    )
    const [usual = [], ...others] = [...alike.values()].sort((a, b) => b.length - a.length)
    const shared = usual.length > 1 ? usual.slice(0, 1).map((first) => ({ ...first, title: slot.title })) : usual
    return [...shared, ...others.flat()].map((line) => itemsOf(line, context))
  })

function schedule(context: Ground): HandbookTable[] {
  const { paper, t } = context
  const { locale, plan } = paper
  const { zone } = plan.event
  const rows = linesOf(context).map(({ meeting: first, slot }) => {
    const from = new Date(first.startsAt)
    const time = spanLabel(from, new Date(first.endsAt), zone, locale)
    const cells = slot
      ? [time, [slot.title, sharedText(slot, ({ dress }) => dress)].filter(Boolean).join("\n"), t("seeRooms"), ""]
      : [
          time,
          [first.title, first.dress].filter(Boolean).join("\n"),
          roomIdsOf(first)
            .map((id) => placeWords(paper, id))
            .join("\n"),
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
    ([title, own]) => ({ title, columns, subject: 1, rows: own }),
  )
}

/** The usual rooms come first, without a caption. Slots with other rooms follow, each with its time. */
function discussionRooms(context: Ground): HandbookTable[] {
  const { paper } = context
  const tables = groupRoomTables(linesOf(context).flatMap(({ slot }) => slot ?? []))
  return tables
    .sort((a, b) => b.slots.length - a.slots.length)
    .map(({ slots, rows }, at) => ({
      title: at > 0 ? slots.map((slot) => slotCaption(paper, slot)).join(paper.t("comma")) : "",
      columns: [
        [paper.t("column.people"), 1],
        [paper.t("column.place"), 1],
      ],
      rows: rows.map(({ id, group, roomId }) => ({ key: id, cells: [group, placeWords(paper, roomId)] })),
    }))
}

/** Those who lead a group stand first in its list, the head before the deputy heads. */
const dutyPlace = ({ duty }: Participant): number => (duty === "" ? 2 : duty.startsWith("副") ? 1 : 0)

function lists({ paper, t }: Ground, people: readonly Participant[]): HandbookTable[] {
  const isAttached = attachedAmong(people)
  const postOf = (person: Participant): string =>
    [unitAndPost(person), isAttached(person) ? person.groupName : ""].filter(Boolean).join(" · ")
  return Array.from(
    groupedBy(people, (person) => (!isAttached(person) && person.groupName) || categoryWords(paper, person.category)),
    ([title, own]) => ({
      title,
      columns: [
        [paper.t("column.name"), areMostlyLatin(own, paper.assembly) ? 14 : 7],
        [own[0]?.category === "STAFF" ? t("teamDuty") : paper.t("column.duty", assemblyOn(paper)), 5],
        [paper.t("column.post"), 20],
      ],
      rowsAre: "member",
      rows: [...own]
        .sort((a, b) => dutyPlace(a) - dutyPlace(b))
        .map((person) => ({ key: person.id, cells: [toldApart(paper, person.id), person.duty, postOf(person)] })),
    }),
  )
}

/** The standing chairpersons by rank, the members in the order of names, and the secretary-general. */
function presidium({ paper, t }: Ground, byName: readonly Participant[]): HandbookTable[] {
  const members = byName.filter(({ presidiumDuty }) => presidiumDuty !== "")
  const withDuty = (duty: string): Participant[] =>
    sortByPrecedence(members).filter(({ presidiumDuty }) => presidiumDuty === duty)
  const rule = paper.plan.event.settings.strokeRule
  const groups = { members, standing: withDuty("常务主席"), secretary: withDuty("秘书长") }
  return (["members", "standing", "secretary"] as const).map((key) => ({
    title: t(`presidium.${key}`, { count: groups[key].length }),
    columns: [["", 1]],
    note: key === "members" && rule !== "published" ? t("presidium.order", { rule }) : "",
    abreast: 4,
    rows: groups[key].map(({ id }) => ({ key: `${key} ${id}`, cells: [toldApart(paper, id)] })),
  }))
}

/** The listed people. At an event with a guest list, its speakers are those who speak, and one who comes to nothing any more is left out. */
function withSpeakers({ people, meetings }: Paper["plan"]): Participant[] {
  const sessions = meetings.filter(({ live, cancelled }) => live && !cancelled)
  const speaking = new Set(sessions.flatMap(({ speak, moderate = [] }) => [...speak, ...moderate]))
  const comes = (id: string): boolean =>
    sessions.some(({ open, notOpenTo, attend, chair, speak }) =>
      open && !notOpenTo?.includes(id) ? true : [attend, chair, speak].some((ids) => ids.includes(id)),
    )
  return stillListed(people)
    .filter(({ id, category }) => category !== "SPEAKER" || sessions.length === 0 || comes(id))
    .map((person) =>
      person.category === "DEPUTY" && speaking.has(person.id) ? { ...person, category: "SPEAKER" } : person,
    )
}

/** The parts that come from the plan, and the notes. */
export function planParts(paper: Paper, t: Say<"handbook">, readers: Category, notes: string): HandbookPart[] {
  const byName = nameOrder(getsLists(readers) ? withSpeakers(paper.plan) : [], paper.plan.event.settings)
  const place = ({ category, groupId, groupPosition }: Participant): number =>
    CATEGORIES.indexOf(category) * 1e6 + (groupId ? groupPosition : 1e5)
  const people = byName.toSorted((a, b) => place(a) - place(b))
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
    agenda: [20, agendas(context)],
    schedule: [30, schedule(context)],
    presidium: [35, presidium(context, byName)],
    lists: [
      40,
      lists(
        context,
        people.filter(({ category }) => getsLists(category) && category !== "STAFF"),
      ),
    ],
    seats: [50, seatTables(paper, t, context.meetings.filter(isPlenary), people)],
    discussionRooms: [60, discussionRooms(context)],
    staff: [
      100,
      lists(
        context,
        people.filter(({ category }) => category === "STAFF"),
      ),
    ],
  } satisfies Record<string, [number, HandbookTable[]]>
  const hasAgenda = parts.agenda[1].some(({ rows }) => rows.length > 0)
  const noAgenda = { sentence: t("noAgenda"), href: `/events/${paper.plan.event.id}/schedule` }
  return (Object.keys(parts) as (keyof typeof parts)[]).map((key) => ({
    key,
    order: parts[key][0],
    title: t(`parts.${key}`),
    tables: parts[key][1],
    gaps: key === "agenda" && !hasAgenda ? [noAgenda] : [],
  }))
}

/** The last chapter: whom to ring, from the event and the other chapters, and where the venues are. */
export function phonesPart(
  paper: Paper,
  t: Say<"handbook">,
  readers: Category,
  others: readonly HandbookPart[],
): HandbookPart {
  const { contact, plan } = paper
  const office = contact?.phone
    ? [{ key: "contact", name: t("phones.contact", { name: contact.name }).trim(), phone: contact.phone }]
    : []
  const used = new Set(meetingsFor(paper, readers).flatMap(roomIdsOf))
  const venues = new Map(
    plan.rooms.filter(({ id, address }) => used.has(id) && address).map((room) => [room.venueId, room]),
  )
  const table = (title: string, rows: HandbookTable["rows"]): HandbookTable => ({
    title,
    columns: [
      ["", 1],
      ["", 1],
    ],
    rows,
  })
  const phones = [...office, ...others.flatMap((part) => part.phones ?? [])]
  return {
    key: "phones",
    order: 110,
    title: t("parts.phones"),
    tables: [
      table(
        "",
        phones.map(({ key, name, phone }) => ({ key, cells: [name, phone] })),
      ),
      table(
        t("phones.venues"),
        [...venues].map(([key, { venueName, address }]) => ({ key, cells: [venueName, address] })),
      ),
    ],
    gaps:
      office.length > 0
        ? []
        : [{ sentence: t("phones.none"), href: `/events/${plan.event.id}/settings?topic=customs` }],
  }
}
