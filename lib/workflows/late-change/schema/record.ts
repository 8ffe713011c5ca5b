import { z } from "zod"
import { frozenPersonV1 } from "@/lib/core/people/schema/frozen"
import { BARS } from "@/lib/core/presence/schema"
import { frozenSeatV1 } from "@/lib/core/venues/schema/frozen"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"
import { storedLines } from "@/lib/workflows/publishing/schema/told"

const person = z.object({ id: z.string(), name: z.string() })
const meeting = { meetingId: z.string(), title: z.string(), startsAt: z.string().nullable() }
/** A rostrum row before and after, from the left of the hall. */
const strip = z.object({
  labels: z.array(z.string()).readonly(),
  before: z.array(person.nullable()).readonly(),
  after: z.array(person.nullable()).readonly(),
})
/** Null: no seat. */
const seat = frozenSeatV1.nullable()

const recordV1 = z.object({
  what: z.enum(["leave", "substitute", "joins", "rank"]),
  subject: person,
  reason: z.string(),
  approvedBy: z.string(),
  /** The substitute or newcomer who was put on the list. */
  newcomer: person.nullable(),
  /** The answer that says the person is away. */
  presenceId: z.string().nullable(),
  meetings: z.array(z.object(meeting)),
  seats: z.array(
    z.object({
      ...meeting,
      planId: z.string(),
      strip: strip.nullable(),
      cards: z.array(z.object({ participationId: z.string(), name: z.string(), from: seat, to: seat })),
    }),
  ),
  instead: z.array(z.object({ ...meeting, role: z.enum(["CHAIR", "SPEAK"]), chosen: person })),
  /** Chairs and speakers that were still to be named. */
  open: z.array(z.object({ ...meeting, role: z.enum(["CHAIR", "SPEAK"]) })),
  tasks: z.array(z.object({ id: z.string(), title: z.string(), owner: z.string() })),
  /** Ranks before the change. */
  ranks: z.array(z.object({ participationId: z.string(), rank: z.number().nullable() })),
  quorum: z.array(z.object({ ...meeting, before: z.number(), after: z.number(), needed: z.number() })),
})

const place = z.object({
  from: z.number().nullable(),
  to: z.number().nullable(),
  roomId: z.string().nullable(),
  room: z.string(),
})

const recordV2 = recordV1.extend({
  format: z.literal(2),
  what: z.enum(["leave", "substitute", "joins", "rank", "details", "seat", "time", "hall"]),
  /** Where meetings were and are; `revision`: after the change. */
  places: z.array(z.object({ ...meeting, revision: z.number(), was: place, is: place })),
  halls: z.array(
    z.object({
      ...meeting,
      planId: z.string(),
      hall: z.string(),
      anew: z.boolean(),
      seated: z.number(),
      unseated: z.number(),
    }),
  ),
  /** Seats closed in the plans of these meetings. */
  closed: z.array(z.object({ planId: z.string(), seatId: z.string() })),
  /** The hold that keeps others out of a lost room. */
  closureId: z.string().nullable(),
  /** Name and post before they changed. */
  details: z.object({ name: z.string(), post: z.string() }).nullable(),
})

const worded = z.record(z.string(), z.string())
/** What the nouns answered, and what each person is told. `by`: "<noun>.<responder>". `kept` is the responder's own. */
const answered = z.object({
  answers: z.array(
    z.object({
      by: z.string(),
      title: worded,
      lines: z.array(z.object({ key: z.string(), words: worded, tone: z.enum(["warning", "open"]).optional() })),
      kept: z.json(),
      /** It followed an absence at once, and is taken back when that ends, so an undo of the record skips it. */
      atOnce: z.literal(true).optional(),
    }),
  ),
  told: storedLines,
})
export type Answered = z.output<typeof answered>

const recordV3 = recordV2.omit({ instead: true, open: true, tasks: true, quorum: true, closureId: true }).extend({
  format: z.literal(3),
  what: z.enum([...recordV2.shape.what.options, "delegation", "days", "return"]),
  /** The event's last day before and after, and the meetings that were cancelled with that. */
  days: z.object({ was: z.string(), is: z.string(), cancelledIds: z.array(z.string()) }).optional(),
  /** The group ("" = none) and the duty in it before they changed. */
  group: z
    .object({ groupId: z.string(), duty: z.string(), groupRole: frozenPersonV1.shape.groupRole })
    .nullable()
    .default(null),
  /** `drafted`: the unpublished place that a move has replaced. An undo before publication goes back there. */
  places: z.array(recordV2.shape.places.element.extend({ drafted: place.optional() })),
  /** The id of a broken seat in each meeting's layout, by the id of the meeting. Without it, all have the subject's. */
  brokenAt: z.record(z.string(), z.string()).optional(),
  /** The places that a unit got besides `newcomer`. */
  furtherIds: z.array(z.string()).optional(),
  /** The group to which it has changed. */
  newGroupId: z.string().nullable().default(null),
  /** Leave that was approved before, and for which the change has entered none. An undo leaves it standing. */
  standingLeaveId: z.string().nullable().default(null),
  /** `presenceId` is a request that the change has approved. An undo lets it wait again. */
  wasRequest: z.boolean().default(false),
  /** Why the person might not attend, where the absence was no leave. */
  bar: z.enum(BARS).nullable().default(null),
  /** The blocking findings that its meetings had before it. They hold up neither the change nor its undo. */
  hadBlockers: z.array(z.object({ code: z.string(), meetingIds: z.array(z.string()) })).default([]),
  ...answered.shape,
  /** The meetings with another chair or speaker. */
  recastIds: z.array(z.string()),
  /** Fingerprints of the plans that went to another hall, as the change left them, by the id of the plan. */
  planMarks: z.record(z.string(), z.string()),
  /** Present until a review has arranged the seats, roles and work that follow. `lostRoom`: in UTC minutes. `answers`: the form's choices. */
  toArrange: z
    .object({
      lostRoom: z.object({ from: z.number(), to: z.number() }).optional(),
      answers: z.record(z.string(), z.string()).optional(),
    })
    .optional(),
  /** The answers to its undo. */
  undo: answered.nullable(),
})

const both = (zh: string, en: string) => ({ "zh-CN": zh, en })

/** What version 2 kept in fields of its own, as the answers of the nouns that take it back. */
function answersOf({
  subject,
  instead,
  open,
  tasks,
  quorum,
  closureId,
  seats,
}: z.output<typeof recordV2>): Answered["answers"] {
  const nameOf = ({ title, role }: (typeof open)[number]) =>
    role === "CHAIR" ? both(`${title}主持人`, `Chair of ${title}`) : both(`${title}发言人`, `Speaker at ${title}`)
  const roleLine = (line: (typeof open)[number], zh: string, en: string) => ({
    key: `${line.role} ${line.meetingId}`,
    words: both(`${nameOf(line)["zh-CN"]}：${zh}`, `${nameOf(line).en}: ${en}`),
  })
  const parts: Answered["answers"] = [
    {
      by: "meetings.roles",
      title: both("主持与发言", "Chair and speakers"),
      lines: [
        ...instead.map((line) =>
          roleLine(line, `${subject.name}改为${line.chosen.name}`, `${line.chosen.name} instead of ${subject.name}`),
        ),
        ...open.map((line) => ({ ...roleLine(line, "请指定接替人员", "name a successor"), tone: "open" as const })),
      ],
      kept: instead.map((line) => ({
        key: `${line.role} ${line.meetingId}`,
        name: nameOf(line),
        from: subject,
        to: line.chosen,
      })),
    },
    {
      by: "tasks.cards",
      title: both("任务", "Tasks"),
      lines: tasks.map(({ id, title, owner }) => ({ key: id, words: both(`${title} ${owner}`, `${title} ${owner}`) })),
      kept: tasks.map(({ id }) => id),
    },
    {
      by: "attendance.quorum",
      title: both("法定人数", "Quorum"),
      lines: quorum.map(({ meetingId, title, after, needed }) => ({
        key: meetingId,
        words: both(
          `${title}：预计出席 ${after} 人，法定人数 ${needed} 人`,
          `${title}: ${after} expected, ${needed} needed`,
        ),
      })),
      kept: null,
    },
    { by: "bookings.closure", title: both("会场停用", "Room out of use"), lines: [], kept: closureId },
  ]
  return parts.filter(
    ({ by, lines, kept }) => lines.length > 0 || typeof kept === "string" || (by === "tasks.cards" && seats.length > 0),
  )
}

/** LateChange.record. */
export const recordFormat = frozenFormat(recordV1)
  .next(recordV2, (older) => ({
    ...older,
    format: 2 as const,
    places: [],
    halls: [],
    closed: [],
    closureId: null,
    details: null,
  }))
  .next(recordV3, (older) =>
    recordV3.parse({
      ...older,
      format: 3,
      answers: answersOf(older),
      told: [],
      recastIds: older.instead.map(({ meetingId }) => meetingId),
      planMarks: {},
      undo: null,
    }),
  )
export type ChangeRecord = Newest<typeof recordFormat>
