import { createFeedLink } from "@/lib/core/accounts/store/feed-links"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { countHeads } from "@/lib/day/attendance/store/head-count"
import { reportIncidentInput } from "@/lib/day/incidents/schema"
import { reportIncident } from "@/lib/day/incidents/store/log"
import { draftSheetInput } from "@/lib/day/run-sheet/schema"
import { draftRunSheet } from "@/lib/day/run-sheet/store/edit"
import { writeBulletin } from "@/lib/follow-up/minutes/store/bulletins"
import { startMinutes } from "@/lib/follow-up/minutes/store/start"
import { db } from "@/lib/platform/db"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { readablePaper } from "@/tests/store/day/materials/papers"
import { makeSuggestionsWorld } from "@/tests/support/actions/suggestions-world"
import { newLink } from "@/tests/support/new-link"
import { storeShift } from "@/tests/support/shifts/stored"
import { makeUser } from "@/tests/support/users"
import { lateDesk, later } from "../late-change/desk"
import { accepted } from "../publishing/flow"
import { carsWithSecrets } from "./car-secrets"
import { roundWithSecrets } from "./veteran-secrets"

export const READERS = [
  "administrator",
  "seatClerk",
  "checker",
  "door",
  "worker",
  "otherDeputy",
  "otherOrganiser",
] as const
export type Reader = (typeof READERS)[number]

const RUNS: readonly Reader[] = ["administrator"]

/** What is hidden in the event, each with the only readers who may be sent it. */
export const SECRETS = {
  name: { text: "赵四", for: ["administrator", "seatClerk", "checker", "door", "worker", "otherDeputy"] },
  task: { text: "更换备用电池", for: ["administrator", "seatClerk", "checker", "worker"] },
  joinUrl: { text: "meet.example.cn/j/debate", for: ["administrator", "checker"] },
  joinNumber: { text: "582-316-907", for: ["administrator", "checker"] },
  joinPasscode: { text: "Hq7tR2x", for: ["administrator", "checker"] },
  joinDialIn: { text: "+86 755 5550 0142", for: ["administrator", "checker"] },
  sessionColumn: { text: "Kestrel908", for: ["administrator", "checker"] },
  phone: { text: "13712349876", for: RUNS },
  email: { text: "zhaosi@home.example", for: RUNS },
  remark: { text: "自带胰岛素", for: RUNS },
  problem: { text: "哮喘发作", for: RUNS },
  unitRemark: { text: "需要吸氧", for: RUNS },
  leaveReason: { text: "心脏手术", for: RUNS },
  decisionNote: { text: "安心养病", for: RUNS },
  askedReason: { text: "陪护家属", for: RUNS },
  lateReason: { text: "突发肺炎", for: RUNS },
  enteredReason: { text: "化疗期间", for: RUNS },
  incidentLog: { text: "癫痫发作", for: RUNS },
  photograph: { text: "photograph-of-patient", for: RUNS },
  homeAddress: { text: "槐树巷7号", for: RUNS },
  driverPhone: { text: "13955501234", for: RUNS },
  rider: { text: "钱松龄", for: RUNS },
  purpose: { text: "肿瘤复查", for: RUNS },
  askedRider: { text: "孙鹤年", for: RUNS },
  askedPurpose: { text: "透析治疗", for: RUNS },
  street: { text: "梧桐里", for: RUNS },
  // The checker approves cars.
  typedPlace: { text: "安宁心理诊所", for: ["administrator", "checker"] },
  healthRemark: { text: "装有起搏器", for: [] },
  typedFigure: { text: "73915", for: [] },
} as const satisfies Record<string, { text: string; for: readonly Reader[] }>

/** Whether a secret stands in a text. A short figure counts only by itself, not as a part of an id or a time. */
export const standsIn = (text: string, secret: string): boolean =>
  /^\d{1,6}$/.test(secret) ? new RegExp(`(?<![\\w.-])${secret}(?![\\w-])`).test(text) : text.includes(secret)

/** A published session in which all of SECRETS stand, with one of each reader. */
export async function eventWithSecrets() {
  const { session, idOf, asked, confirm } = await lateDesk(({ debate }) =>
    db().meeting.update({
      where: { id: debate },
      data: {
        joinUrl: `https://${SECRETS.joinUrl.text}`,
        joinNumber: SECRETS.joinNumber.text,
        joinPasscode: SECRETS.joinPasscode.text,
        joinDialIn: SECRETS.joinDialIn.text,
        keptColumns: [{ heading: "Host key", text: SECRETS.sessionColumn.text }],
      },
    }),
  )
  const { eventId, organiser, opening: meetingId } = session
  const participationId = idOf("赵四")
  const person = { update: { phone: SECRETS.phone.text, email: SECRETS.email.text, unit: "县医院" } }
  const { personId } = await db().participation.update({
    where: { id: participationId },
    data: { remark: SECRETS.remark.text, person },
  })
  const helpers = { create: { participationId } }
  const problems = { create: { eventId, participationId, text: SECRETS.problem.text, reportedAt: later(0) } }
  await db().task.create({
    data: {
      eventId,
      meetingId,
      kind: "MATERIALS",
      title: SECRETS.task.text,
      ownerId: idOf("周海燕"),
      helpers,
      problems,
    },
  })
  const by = { saidAt: later(0), saidById: "link", saidByName: "赵四", decidedAt: later(0), decidedByName: "主任" }
  const why = { reason: SECRETS.leaveReason.text, decisionNote: SECRETS.decisionNote.text }
  await db().presence.create({ data: { participationId, answer: "LEAVE", decision: "APPROVED", ...by, ...why } })
  const pending = { answer: "LEAVE", decision: "PENDING", reason: SECRETS.askedReason.text } as const
  await db().presence.create({ data: { participationId: idOf("李龚"), meetingId: session.debate, ...by, ...pending } })
  const content = { answer: "LEAVE", reason: why.reason, remark: SECRETS.unitRemark.text }
  await db().unitReply.create({ data: { participationId, content, authorName: "联络员", at: later(0) } })
  const record = { date: "2026-06-01", meeting: "视察", category: "activity", standing: "leave", approved: true }
  await db().enteredAttendance.create({
    data: { ...record, personId, eventId, reason: SECRETS.enteredReason.text, askedOn: "", byName: "主任" },
  })

  const stay = { participationId: idOf("张三"), bed: 1, arrivesOn: "2027-01-12", leavesOn: "2027-01-14" }
  const hotelRoom = { floor: "3", number: "301", beds: 2, stays: { create: stay } }
  await db().hotel.create({ data: { eventId, name: "云溪宾馆", rooms: { create: hotelRoom } } })

  const reported = reportIncidentInput.parse({ eventId, planId: null, place: "大礼堂", text: SECRETS.incidentLog.text })
  const { incidentId } = accepted(await reportIncident(organiser, reported, { now: later(0), locale: "zh-CN" }))
  const photo = Buffer.from(`\x89PNG ${SECRETS.photograph.text}`, "latin1")
  const [entry] = await db().incidentEntry.updateManyAndReturn({ where: { incidentId }, data: { photo } })

  await db().agendaItem.create({ data: { meetingId, title: "听取工作报告", position: 0 } })
  accepted(await countHeads(organiser, { eventId, meetingId, purpose: "vote" }, later(0)))
  const { id: headCountId } = await db().headCount.findFirstOrThrow({ where: { eventId } })
  const setup = { posts: [{ id: "主任", office: "other", round: "first", seats: 1, candidates: ["李龚"] }] }
  const typed = Number(SECRETS.typedFigure.text)
  const figures = { id: "1", returned: 3, posts: { 主任: { valid: 3, candidates: { 李龚: { for: typed } } } } }
  const sheets = { create: { boxId: "1", typistId: session.second.id, typistName: "录入员", figures } }
  const election = await db().election.create({
    data: { eventId, meetingId, headCountId, title: "选举", colour: "pink", state: "issued", setup, sheets },
  })

  const pollSetup = { items: [{ title: "修路" }] }
  const pollFigures = {
    ...figures,
    posts: { 票决: { valid: 3, candidates: { "1. 修路": { for: typed, against: 0, abstain: 0 } } } },
  }
  const pollSheets = { create: { ...sheets.create, figures: pollFigures } }
  const poll = await db().poll.create({
    data: {
      eventId,
      meetingId,
      headCountId,
      kind: "projects",
      title: "票决",
      colour: "blue",
      state: "issued",
      setup: pollSetup,
      sheets: pollSheets,
    },
  })

  const leave = { what: "leave", who: idOf("王伟"), scope: "event", approvedBy: "主任" }
  const { changeId } = accepted(await confirm(asked({ ...leave, reason: SECRETS.lateReason.text })))

  await db().eventMember.updateMany({ where: { userId: session.clerk.id }, data: { areas: ["seating"] } })
  const users = {
    administrator: await makeUser("administrator", "ADMINISTRATOR"),
    seatClerk: session.clerk,
    checker: session.checker,
    door: await makeUser("door", "DOOR", { eventId }),
    otherOrganiser: session.outsider,
  }
  const tokenIn = (path: string | null): string => /[\w-]{40,}/.exec(path ?? "")?.[0] ?? ""
  const linkOf = async (name: string) => tokenIn(await newLink(organiser, eventId, idOf(name)))
  await db().unitAgent.create({ data: { eventId, unit: "别的单位", role: "liaison", participationId: idOf("张三") } })
  await storeShift({ eventId, post: "签到", startsAt: later(60), endsAt: later(120) }, [idOf("周海燕")])
  await db().dutyShift.create({
    data: {
      eventId,
      role: "staff",
      plannedAs: "workday",
      startsAt: later(0),
      endsAt: later(60),
      holderId: idOf("周海燕"),
    },
  })
  accepted(
    await draftRunSheet(organiser, draftSheetInput.parse({ eventId, meetingId, template: "plain", revision: null })),
  )
  const runs = { create: { meetingId, before: 40, minutes: 15 } }
  const riders = { create: { participationId } }
  await db().bus.create({ data: { eventId, name: "1号车", seats: 9, leaderId: idOf("周海燕"), runs, riders } })
  await db().sitting.create({ data: { eventId, name: "午餐", startsAt: later(60), endsAt: later(120) } })
  const materialId = await readablePaper(organiser, { eventId, meetingId, collectorIds: [idOf("周海燕")] }, later(0))
  const { letterId } = accepted(await draftLetter(organiser, { eventId, kind: "meeting", meetingId }))
  accepted(await startMinutes(organiser, { meetingId }, later(0)))
  const { id: groupId } = await db().group.findFirstOrThrow({ where: { eventId, kind: "DELEGATION" } })
  const bulletin = { eventId, groupId, day: "2027-01-13", revision: 0, text: "张三：赞成。", state: "sent" } as const
  accepted(await writeBulletin(organiser, bulletin, later(0)))
  const { id: recipientId } = await db().noticeRecipient.findFirstOrThrow({ where: { participationId: idOf("张三") } })
  const { hallId } = await db().seatingPlan.findUniqueOrThrow({ where: { id: session.planId } })
  const { roomId } = await db().hall.findUniqueOrThrow({ where: { id: hallId } })
  const { id: versionId } = await db().planVersion.findFirstOrThrow({ where: { eventId, number: 1 } })
  const members = { create: { personId } }
  const keepers = { create: { userId: organiser.id } }
  const { id: bodyId } = await db().body.create({
    data: { name: "常委会", kind: "standing", members, keepers, events: { connect: { id: eventId } } },
  })
  const holder = await db().participation.findUniqueOrThrow({ where: { id: idOf("张三") }, select: { personId: true } })
  const deputies = { create: [{ personId }, holder] }
  await db().body.create({ data: { name: "县人大", kind: "congress", members: deputies, keepers } })
  accepted(await issueStandingLink(organiser, holder, later(0)))
  const [standing] = await standingLinksFor(organiser, holder)
  await makeSuggestionsWorld(organiser.id, eventId, { personId, name: "赵四" })
  const veteran = { address: SECRETS.homeAddress.text, health: SECRETS.healthRemark.text }
  const ids = {
    ...(await roundWithSecrets(organiser.id, personId, holder.personId, veteran)),
    ...(await carsWithSecrets(session.checker.id, SECRETS)),
    materialId,
    bodyId,
    personId,
    eventId,
    meetingId,
    participationId,
    changeId,
    recipientId,
    hallId,
    roomId,
    versionId,
  }
  return {
    users,
    links: { worker: await linkOf("周海燕"), otherDeputy: await linkOf("张三") },
    feedToken: tokenIn(accepted(await createFeedLink(organiser, { kind: "EVENT", subjectId: eventId })).path),
    doorToken: tokenIn(accepted(await createFeedLink(organiser, { kind: "DOOR", subjectId: roomId })).path),
    standingToken: tokenIn(standing?.path ?? null),
    workerId: idOf("周海燕"),
    letterId,
    bulletinId: (await db().bulletin.findFirstOrThrow()).id,
    params: { ...ids, planId: session.planId, fileId: entry?.id ?? "" },
    incidentId,
    electionId: election.id,
    pollId: poll.id,
  }
}
export type EventWithSecrets = Awaited<ReturnType<typeof eventWithSecrets>>
