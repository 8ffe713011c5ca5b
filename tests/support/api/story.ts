import { db } from "@/lib/platform/db"
import type { Json } from "./breaches"
import { inDays } from "./client"

/** One call by an administrator. `{name}` in its address and body is the id that an earlier step has kept. */
export type Step = {
  readonly line: string
  readonly body?: object
  /** Makes, from the ids kept so far, what the step reads and no operation writes. */
  readonly prepare?: (ids: Record<string, string>) => Promise<unknown>
  /** The action with which the store of the page records the same write. */
  readonly audit?: string
  readonly answer?: object
  /** The ids to keep of its answer. */
  readonly keep?: (answer: Json) => Record<string, string>
}

/** What no operation makes. Returns the ids that the story begins with. */
export async function makeOffice(): Promise<Record<string, string>> {
  const layouts = [{ layout: "课桌式", capacity: 20 }]
  const room = await db().room.create({
    data: { name: "第一会议室", layouts, venue: { create: { name: "机关大楼" } } },
  })
  const place = await db().place.create({ data: { name: "机关" } })
  const vehicle = { create: { name: "1号车", kind: "SEDAN", seats: 4, licence: "C1" } }
  const times = { startsAt: inDays(-2, "09:00"), endsAt: inDays(-2, "10:00") }
  const trip = await db().trip.create({
    data: { year: 2026, number: 1, vehicle, ...times, metres: 0, state: "CANCELLED" },
  })
  return { room: room.id, place: place.id, trip: trip.id }
}

const as = (name: string) => (answer: Json) => ({ [name]: answer.id })
const first = (name: string) => (answer: Json) => ({ [name]: answer.data[0].id })
const slot = (days: number) => ({ roomId: "{room}", startsAt: inDays(days, "09:00"), endsAt: inDays(days, "10:00") })
const utc = (days: number, time: string): string => new Date(inDays(days, time)).toISOString()

/** Every operation at least once, in an order in which each succeeds. */
export const STORY: readonly Step[] = [
  { line: "GET /tokens/current", answer: { writes: true, account: { role: "ADMINISTRATOR" } } },
  {
    line: "POST /people",
    body: { name: "王伟", unit: "财政局", phone: "13800000001" },
    audit: "directory.member_add",
    keep: as("wang"),
  },
  { line: "POST /people", body: { name: "赵误" }, audit: "directory.member_add", keep: as("slip") },
  {
    line: "PATCH /people/{wang}",
    body: { post: "局长" },
    audit: "directory.person_update",
    answer: { unit: "财政局", post: "局长" },
  },
  {
    line: "POST /people/batches",
    body: { people: [{ externalId: "7", name: "李娜", unit: "教育局" }] },
    audit: "directory.member_add",
    keep: (answer) => ({ li: answer.people[0].id }),
  },
  { line: "DELETE /people/{slip}", audit: "directory.member_remove" },
  { line: "GET /people?externalId=7", answer: { data: [{ name: "李娜", externalId: "7" }] } },
  { line: "GET /people/{wang}", answer: { name: "王伟", externalId: null } },
  { line: "POST /units", body: { name: "水利局", shortName: "水利" }, audit: "directory.unit_save", keep: as("unit") },
  {
    line: "PATCH /units/{unit}",
    body: { name: "水务局" },
    audit: "directory.unit_save",
    answer: { name: "水务局", shortName: "水利" },
  },
  { line: "GET /units", answer: { data: { length: 3 } } },
  { line: "GET /units/{unit}" },
  { line: "DELETE /units/{unit}", audit: "directory.unit_delete" },
  { line: "GET /bodies", keep: first("body") },
  { line: "GET /bodies/{body}", answer: { kind: "list" } },
  { line: "GET /memberships?personId={li}", keep: first("membership") },
  { line: "PATCH /memberships/{membership}", body: { untilDay: "2020-01-31" }, audit: "directory.member_end" },
  {
    line: "POST /memberships",
    body: { bodyId: "{body}", personId: "{li}", fromDay: "2021-01-01" },
    audit: "directory.member_add",
  },
  { line: "GET /memberships/{membership}", answer: { fromDay: null, untilDay: "2020-01-31" } },

  { line: "GET /rooms", answer: { data: [{ name: "第一会议室", capacity: 20 }] } },
  { line: "GET /rooms/{room}" },
  {
    line: "POST /bookings",
    body: { ...slot(3), title: "碰头会", personIds: ["{wang}"] },
    audit: "booking.create",
    keep: as("booking"),
  },
  {
    line: "PATCH /bookings/{booking}",
    body: { endsAt: inDays(3, "11:00") },
    audit: "booking.update",
    answer: { title: "碰头会", endsAt: utc(3, "11:00"), personIds: { length: 1 } },
  },
  {
    line: `GET /free-times?from=${inDays(3, "08:00")}&to=${inDays(3, "12:00")}`,
    answer: { data: [{ endsAt: utc(3, "09:00") }, { startsAt: utc(3, "11:00") }] },
  },
  { line: "GET /bookings", answer: { data: [{ status: "CONFIRMED" }] } },
  { line: "GET /bookings/{booking}" },
  { line: "DELETE /bookings/{booking}", audit: "booking.cancel", answer: { status: "CANCELLED" } },

  {
    line: "POST /meetings",
    body: { ...slot(4), title: "座谈会", personIds: ["{wang}"], agenda: ["听取汇报"] },
    audit: "meeting.create",
    keep: ({ id, eventId }) => ({ meeting: id, event: eventId }),
  },
  {
    line: "PATCH /meetings/{meeting}",
    body: { title: "预算座谈会", observerIds: ["{li}"] },
    audit: "meeting.update",
    answer: { title: "预算座谈会", agenda: ["听取汇报"], startsAt: utc(4, "09:00") },
  },
  { line: "POST /meetings/{meeting}/notices", audit: "version.publish", answer: { checkerName: null } },
  { line: "GET /events", answer: { data: [{ kind: "meeting", publishedVersion: 1 }] } },
  { line: "GET /events/{event}" },
  { line: "GET /events/{event}/participants?limit=1", answer: { data: { length: 1 } } },
  { line: "GET /meetings?eventId={event}", answer: { data: [{ small: true }] } },
  { line: "GET /meetings/{meeting}" },
  { line: "GET /meetings/{meeting}/seats", answer: { version: 1, data: { length: 2 } } },
  { line: "GET /tasks", keep: first("task") },
  { line: "GET /tasks/{task}" },
  {
    line: "GET /shifts?eventId={event}",
    prepare: ({ event: eventId = "" }) =>
      db().dutyShift.create({
        data: {
          eventId,
          role: "post",
          post: "签到",
          plannedAs: "",
          startsAt: utc(4, "08:00"),
          endsAt: utc(4, "09:00"),
        },
      }),
    keep: first("shift"),
  },
  { line: "GET /shifts/{shift}", answer: { post: "签到", personIds: [] } },

  {
    line: "POST /receipts",
    body: { meetingId: "{meeting}", personId: "{li}", answer: "LEAVE", reason: "出差" },
    audit: "presence.answer",
    answer: { decision: "PENDING" },
    keep: as("receipt"),
  },
  {
    line: "POST /receipts/{receipt}/decisions",
    body: { decision: "APPROVED" },
    audit: "presence.decide",
    answer: { decision: "APPROVED" },
  },
  { line: "GET /receipts", answer: { data: [{ answer: "LEAVE" }] } },
  { line: "GET /receipts/{receipt}" },
  {
    line: "POST /meetings/{meeting}/check-ins",
    body: { personId: "{wang}" },
    audit: "register.enter",
    answer: { came: true, standing: "present" },
    keep: (answer) => ({ checkIn: answer.checkIns[0].id }),
  },
  {
    line: "GET /meetings/{meeting}/attendance",
    answer: {
      data: [
        { name: "王伟", came: true },
        { name: "李娜", standing: "excused" },
      ],
    },
  },
  { line: "DELETE /meetings/{meeting}/check-ins/{checkIn}", audit: "register.void" },
  {
    line: "POST /meetings",
    body: { ...slot(5), title: "误建", personIds: ["{wang}"] },
    audit: "meeting.create",
    keep: as("mistake"),
  },
  { line: "DELETE /meetings/{mistake}", audit: "meeting.cancel", answer: { cancelled: true } },

  { line: "GET /places" },
  { line: "GET /places/{place}", answer: { name: "机关" } },
  { line: "GET /trips" },
  { line: "GET /trips/{trip}", answer: { vehicle: "1号车" } },
  {
    line: "POST /car-requests",
    body: { fromId: "{place}", toName: "火车站", at: inDays(6, "09:00"), riderIds: ["{wang}"], purpose: "接站" },
    audit: "car_request.make",
    keep: as("request"),
  },
  {
    line: "PATCH /car-requests/{request}",
    body: { backAt: inDays(6, "12:00") },
    audit: "car_request.change",
    answer: { shape: "RETURN", purpose: "接站", at: utc(6, "09:00") },
  },
  { line: "GET /car-requests" },
  { line: "GET /car-requests/{request}" },
  { line: "DELETE /car-requests/{request}", audit: "car_request.cancel", answer: { state: "CANCELLED" } },

  { line: "GET /supervisors" },
  {
    line: "POST /follow-up-items",
    body: { title: "整改", ownerId: "{wang}", due: "15个工作日" },
    audit: "follow_up.open",
    keep: as("item"),
  },
  {
    line: "POST /follow-up-items/{item}/steps",
    body: { text: "已完成一半", evidence: "现场照片" },
    audit: "follow_up.progress",
    answer: { unit: "财政局", steps: [{ kind: "open" }, { kind: "progress", text: "已完成一半" }] },
  },
  {
    line: "PATCH /follow-up-items/{item}",
    body: { demand: "限期完成" },
    audit: "follow_up.change",
    answer: { title: "整改", demand: "限期完成" },
  },
  {
    line: "POST /follow-up-items",
    body: { title: "误建", unit: "财政局", due: "3个月" },
    audit: "follow_up.open",
    keep: as("slip"),
  },
  { line: "DELETE /follow-up-items/{slip}", audit: "follow_up.delete" },
  { line: "GET /follow-up-items" },
  { line: "GET /follow-up-items/{item}" },

  { line: "POST /webhooks", body: { url: "http://127.0.0.1:8787/" }, audit: "webhook.create", keep: as("webhook") },
  { line: "GET /webhooks", answer: { data: [{ enabled: true }] } },
  { line: "DELETE /webhooks/{webhook}", audit: "webhook.delete" },
]
