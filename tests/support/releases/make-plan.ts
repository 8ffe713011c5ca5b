import { readFileSync } from "node:fs"
import path from "node:path"
import { importRoomsFile, importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { must } from "@/lib/cli/demo/must"
import { issueClaim } from "@/lib/core/accounts/store/claim"
import { eventFor } from "@/lib/core/events/queries/access"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { jar } from "../framework/headers"
import { readHome } from "../read-home"
import { type Access, INPUTS } from "./recorded"
import { act, actAs, get } from "./visitor"

export type SmallSession = Awaited<ReturnType<typeof makePlan>>

const input = (name: string): Buffer => readFileSync(path.join(INPUTS, name))
export const tokenIn = (link: unknown): string =>
  /\/(?:p|n|feeds|door|screen)\/([\w-]+)/.exec(JSON.stringify(link))?.[1] ?? ""

async function makeAccounts({ loginName, password }: Omit<Access, "ids">): Promise<UserActor> {
  const token = (await issueClaim())?.token
  await act("claim", { token, loginName, displayName: "周海燕", password })
  await actAs(loginName)
  await act("createAccount", { loginName: "shenhe", displayName: "陈国平", role: "CHECKER" })
  await db().user.updateMany({ data: { mustChangePassword: false } })
  const { id, displayName: name, role } = await db().user.findUniqueOrThrow({ where: { loginName } })
  return { kind: "user", id, name, role }
}

async function bookRooms(roomId: string, personId: string): Promise<void> {
  const hours = { roomId, from: "14:00", to: "15:00" }
  await act("createBooking", {
    ...hours,
    title: "代表建议座谈会",
    day: "2027-01-11",
    people: [{ personId, required: true }],
  })
  await act("createSeries", { ...hours, title: "主任会议", day: "2027-01-18", rule: "FREQ=WEEKLY;COUNT=2" })
  await act("createClosure", { ...hours, title: "音响检修", day: "2027-01-19" })
  await act("createAppointment", { ...hours, personId, title: "赴市里开会", day: "2027-01-20" })
}

/** Twelve people and four meetings, seated, published and answered, beside the office's own bookings. */
export async function makePlan(access: Omit<Access, "ids">) {
  const admin = await makeAccounts(access)
  await act("updateOfficeSettings", {
    name: "云溪县人大常委会办公室",
    severities: { day_off: "hidden" },
    asksDigits: true,
    selfApproval: true,
  })
  await act("endSetUp", {})
  must("rooms", await importRoomsFile(admin, input("rooms.csv"), "rooms.csv"))
  const room = await db().room.findFirstOrThrow({ where: { name: "大礼堂" } })
  await act("saveHall", {
    roomId: room.id,
    description: JSON.parse(input("hall.json").toString()),
    confirmed: true,
    readAt: null,
  })
  await act("saveVenue", { name: "云溪宾馆", address: "滨河路18号" })
  const hotel = await db().venue.findFirstOrThrow({ where: { name: "云溪宾馆" } })
  await act("saveRoom", { venueId: hotel.id, name: "座谈室", layouts: [{ layout: "回形", capacity: 20 }] })
  await act("setTravel", { fromVenueId: room.venueId, toVenueId: hotel.id, minutes: 15 })

  const titles = { title: "云溪县第十九届人民代表大会第二次会议", shortTitle: "县十九届人大二次会议" }
  await act("createEvent", { ...titles, startsOn: "2027-01-12", endsOn: "2027-01-14", zone: "Asia/Shanghai" })
  const { id: eventId } = await db().event.findFirstOrThrow({ where: titles })
  await act("updateSettings", { eventId, settings: { term: "第十九届", sessionOfTerm: 2 } })
  await act("updateRules", {
    eventId,
    rules: { severities: { no_room: "blocksPublishing" }, termChanges: false, meals: [] },
  })
  const checker = await db().user.findUniqueOrThrow({ where: { loginName: "shenhe" } })
  await act("putMember", { eventId, userId: checker.id, areas: [] })
  must("roster", await importRosterFile(admin, eventId, input("roster.csv"), "roster.csv"))
  const schedule = Buffer.from(
    `${input("schedule.csv")}5,代表座谈会,其他,2027-01-14,15:00,16:00,云溪宾馆·座谈室,东山镇代表团,\n`,
  )
  must("schedule", await importScheduleFile(admin, eventId, schedule, "schedule.csv"))
  const everybody = await db().participation.findMany({ include: { person: true } })
  const named = (name: string) =>
    must(
      name,
      everybody.find(({ person }) => person.name === name),
    )
  const meeting = await db().meeting.findFirstOrThrow({ where: { code: "2" } })
  const inMeeting = { eventId, meetingId: meeting.id }
  await act("setAgenda", {
    ...inMeeting,
    revision: meeting.revision,
    items: [{ title: "听取政府工作报告", minutes: 80 }],
  })
  await act("askForRoom", inMeeting)
  await act("confirmRoom", {
    ...inMeeting,
    revision: (await db().meeting.findFirstOrThrow({ where: { code: "2" } })).revision,
    approve: true,
  })
  await bookRooms(room.id, named("苏波").personId)

  for (const { id: meetingId } of await db().meeting.findMany({ where: { roomId: room.id } })) {
    await act("createPlan", { eventId, meetingId })
    const { id: planId } = await db().seatingPlan.findUniqueOrThrow({ where: { meetingId } })
    await act("arrange", { eventId, planId, settings: { gapRows: 0 } })
  }
  const plan = await db().seatingPlan.findUniqueOrThrow({ where: { meetingId: meeting.id } })
  await act("keepHistory", { eventId, planId: plan.id })
  await act("applyKeyTasks", { eventId })
  const taskIds = (await db().task.findMany()).map(({ id }) => id)
  await act("assignOwner", { eventId, taskIds, ownerId: named("陆翔").id })
  const task = { title: "布置会场", standard: "会标、话筒到位", dueAt: null, priority: 2 }
  await act("createTask", { ...inMeeting, ...task, ownerId: named("苏波").id, helperIds: [named("陆翔").id] })

  const { event } = must("event", (await eventFor(admin, eventId)) ?? undefined)
  const [finding] = (await findingStream(event, db())).findings
  await act("waiveFinding", { eventId, findingKey: finding?.key, reason: "已报秘书长同意" })

  await act("submitRelease", { eventId, planId: plan.id, revision: plan.revision })
  const { id: releaseId } = await db().seatingRelease.findFirstOrThrow()
  await actAs("shenhe")
  await act("checkRelease", { releaseId, anyway: true })
  await act("approveRelease", { releaseId, anyway: true })
  await actAs(access.loginName)
  await act("propose", { eventId, note: "第一版" })
  const { id: versionId } = await db().planVersion.findFirstOrThrow()
  await actAs("shenhe")
  await act("check", { versionId })
  await actAs(access.loginName)
  await act("publish", { versionId, answerBy: null })
  await get(`/api/events/${eventId}/documents/index?version=1&meeting=${meeting.id}`)

  const recipientOf = (name: string) =>
    db().noticeRecipient.findFirstOrThrow({ where: { participationId: named(name).id } })
  await act("enterAnswer", { recipientId: (await recipientOf("徐兰")).id, answer: "ATTEND" })
  await act("enterAnswer", { recipientId: (await recipientOf("丁一")).id, answer: "LEAVE", reason: "因病住院" })

  const deputy = named("王伟")
  const feed = async (kind: string, subjectId: string) => tokenIn(await act("createFeed", { kind, subjectId }))
  const ids = {
    ...inMeeting,
    versionId,
    roomId: room.id,
    planId: plan.id,
    hallId: plan.hallId,
    participationId: deputy.id,
    recipientId: (await recipientOf("王伟")).id,
    bookingId: (await db().booking.findFirstOrThrow({ where: { seriesId: null } })).id,
    link: tokenIn(await act("showLink", { eventId, participationId: deputy.id })),
    staffLink: tokenIn(await act("showLink", { eventId, participationId: named("苏波").id })),
    token: tokenIn(await act("createDoorLink", { roomId: room.id })),
    eventFeed: await feed("EVENT", eventId),
    roomFeed: await feed("ROOM", room.id),
    personFeed: await feed("PERSON", deputy.personId),
  }
  // A page that staff open does not count as read.
  jar.clear()
  await readHome(`/p/${ids.link}`)
  await actAs(access.loginName)
  const idOf = (name: string): string => named(name).id
  const linkOf = (name: string) => ({ kind: "delegate", eventId, participationId: idOf(name), name }) as const
  return { admin, ids, idOf, linkOf }
}
