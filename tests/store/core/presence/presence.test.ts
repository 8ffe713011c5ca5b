// @module-tag long
import { beforeEach, describe, expect, it } from "vitest"
import { delegateByToken, type LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { receiptsFor } from "@/lib/core/notices/queries/receipts"
import { audience, noticeInput } from "@/lib/core/notices/schema"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { sendNotice } from "@/lib/core/notices/store/send"
import { askedIn, ownRequests } from "@/lib/core/presence/queries/asked"
import { answersIn } from "@/lib/core/presence/queries/presence"
import { type AnswerFields, answerFields, leaveFields } from "@/lib/core/presence/schema"
import { db } from "@/lib/platform/db"
import { seatingSituations } from "@/lib/seating/queries/situation"
import { awayIdsOf } from "@/lib/seating/rules/situation"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { notifiedChanges } from "@/tests/support/schedules"
import { withSelfApproval } from "@/tests/support/self-approval"

freshDatabase()
filesAgree()

let session: SmallSession
let count = 0
beforeEach(async () => {
  session = await smallSession(`presence${count++}`)
  await published(session)
})

const idOf = (name: string): string => session.people[name] ?? ""
const rowOf = async (name: string, noticeId: string | null) => {
  const row = (await receiptsFor(session.organiser, session.eventId, noticeId))?.find((one) => one.name === name)
  if (!row) throw new Error(name)
  return row
}
const answer = async (name: string, noticeId: string | null, fields: Partial<AnswerFields>) => {
  const { recipientId } = await rowOf(name, noticeId)
  return accepted(await enterAnswer(session.organiser, recipientId, answerFields.parse(fields), NOW))
}
const asked = async () => (await askedIn(session.organiser, session.eventId)) ?? []
const decide = async (decision: "APPROVED" | "REFUSED", note = "", actor = session.second) =>
  decidePresence(actor, (await asked())[0]?.id ?? "", { decision, note }, NOW)
const revision = async () => (await db().event.findUniqueOrThrow({ where: { id: session.eventId } })).draftRevision

/** Who needs a seat at the opening, and who would but is away. */
async function atOpening() {
  const [situation] = await seatingSituations(session.eventId, session.opening)
  if (!situation) throw new Error("no opening")
  return { comes: new Set(situation.attendIds), away: awayIdsOf(situation) }
}

async function delegate(name: string): Promise<LinkedDelegate> {
  const office = { kind: "system", name: "test" } as const
  const [link] = accepted(await linkTokensFor(office, session.eventId, [idOf(name)]))
  const found = await delegateByToken(link?.path.slice(3) ?? "")
  if (!found) throw new Error(name)
  return found
}
const ask = async (name: string, scope: string, reason = "出差") =>
  askLeave(await delegate(name), leaveFields.parse({ scope, reason }), 1, NOW)

const about = async (more: object): Promise<string> => {
  const to = audience.parse({ everybody: true })
  const input = { eventId: session.eventId, title: "会期确认", body: "请回执。", audience: to, ...more }
  return accepted(await sendNotice(session.organiser, noticeInput.parse(input), NOW)).noticeId
}

describe("one truth", () => {
  it("leave that is approved takes the person out of seats, and out of their calendar at once", async () => {
    const before = await revision()
    await answer("李龚", null, { answer: "LEAVE", reason: "住院" })
    expect((await atOpening()).comes.has(idOf("李龚")), "asked").toBe(true)
    expect(await revision()).toBe(before)
    accepted(await decide("APPROVED"))
    expect(await revision()).toBe(before + 1)
    const { comes, away } = await atOpening()
    expect(comes.has(idOf("李龚"))).toBe(false)
    expect(away).toEqual([idOf("李龚")])
    const own = await ownPart(await delegate("李龚"))
    expect(new Set(own?.entries.map((entry) => entry.away))).toEqual(new Set(["onLeave"]))
    expect(own?.entries.every((entry) => entry.seat === null && entry.sequence > 0)).toBe(true)
    const [leave] = await ownRequests(await delegate("李龚"))
    accepted(await withdrawLeave(await delegate("李龚"), leave?.id ?? "", NOW))
    expect(await revision()).toBe(before + 2)
    expect((await atOpening()).comes.has(idOf("李龚")), "taken back").toBe(true)
  })

  it("who is on leave is told of the next version, and neither asked again nor sent changes of what they miss", async () => {
    await answer("李龚", null, { answer: "LEAVE", reason: "住院" })
    accepted(await decide("APPROVED"))
    await db().seatAssignment.deleteMany({ where: { participationId: idOf("李龚") } })
    await db().meeting.update({ where: { id: session.opening }, data: { note: "着正装" } })
    await published(session, new Date(NOW.getTime() + 3_600_000))
    expect(await rowOf("李龚", null)).toMatchObject({ standing: "onLeave", noticeVersion: 1 })
    expect(await rowOf("王伟", null)).toMatchObject({ noticeVersion: 2 })
    expect((await notifiedChanges({ eventId: session.eventId, number: 2 })).has(idOf("李龚"))).toBe(false)
  })

  it("a notice about the event asks the same question as the published plan, one about a meeting another", async () => {
    await answer("李龚", null, { answer: "ATTEND" })
    expect(await rowOf("李龚", await about({ asksAbout: "EVENT" }))).toMatchObject({ standing: "attends" })
    expect(await rowOf("李龚", await about({}))).toMatchObject({ standing: "unanswered" })
    expect(await rowOf("李龚", await about({ meetingId: session.debate }))).toMatchObject({ standing: "unanswered" })
  })

  it("who is on leave from the event is not asked about one of its meetings, until they say that they come", async () => {
    await answer("李龚", null, { answer: "LEAVE", reason: "住院" })
    accepted(await decide("APPROVED"))
    const noticeId = await about({ meetingId: session.opening })
    expect(await rowOf("李龚", noticeId)).toMatchObject({ standing: "onLeave" })
    const { recipientId } = await rowOf("李龚", noticeId)
    const later = new Date(NOW.getTime() + 60_000)
    accepted(await enterAnswer(session.organiser, recipientId, answerFields.parse({ answer: "ATTEND" }), later))
    expect(await rowOf("李龚", noticeId)).toMatchObject({ standing: "attends" })
    expect((await atOpening()).comes.has(idOf("李龚"))).toBe(true)
  })

  it("of two answers at once about one thing, one holds", async () => {
    const { recipientId } = await rowOf("李龚", null)
    const fields = [{ answer: "ATTEND" }, { answer: "LEAVE", reason: "住院" }, { answer: "LEAVE", reason: "出国" }]
    const outcomes = await Promise.all(
      fields.map((one) => enterAnswer(session.organiser, recipientId, answerFields.parse(one), NOW)),
    )
    for (const outcome of outcomes) accepted(outcome)
    expect(await db().presence.count({ where: { participationId: idOf("李龚"), endedAt: null } })).toBe(1)
    expect(await db().presence.count({ where: { participationId: idOf("李龚") } })).toBe(3)
  })
})

describe("substitutes", () => {
  const zhou = { answer: "SUBSTITUTE", substituteName: "周 正", substitutePost: "副镇长" } as const
  beforeEach(async () => {
    await db().participation.update({ where: { id: idOf("李龚") }, data: { category: "OBSERVER" } })
    await db().meetingScope.create({
      data: { meetingId: session.opening, role: "ATTEND", kind: "CATEGORY", ref: "OBSERVER" },
    })
  })
  const substitutes = () =>
    db().participation.findMany({ where: { standsForId: idOf("李龚") }, include: { person: true } })

  it("are on the list once approved, need a seat in the place of the person, and come to nothing else", async () => {
    await answer("李龚", await about({ meetingId: session.opening }), zhou)
    expect(await substitutes()).toEqual([])
    accepted(await decide("APPROVED"))
    const [own] = await substitutes()
    expect(own).toMatchObject({ category: "OBSERVER", person: { name: "周正", post: "副镇长" } })
    const { comes, away } = await atOpening()
    expect([comes.has(own?.id ?? ""), comes.has(idOf("李龚"))]).toEqual([true, false])
    expect(away).toEqual([idOf("李龚")])
    const others = await seatingSituations(session.eventId)
    const elsewhere = others.filter(({ meeting }) => meeting.id !== session.opening)
    expect(elsewhere.some(({ attendIds }) => attendIds.includes(own?.id ?? ""))).toBe(false)
  })

  it("leave the list when the approval is taken back, or the person comes after all", async () => {
    await answer("李龚", null, zhou)
    accepted(await decide("APPROVED"))
    accepted(await decide("REFUSED", "须本人到会"))
    expect(await substitutes()).toEqual([])
    accepted(await decide("APPROVED"))
    expect(await substitutes()).toHaveLength(1)
    await answer("李龚", null, { answer: "ATTEND" })
    expect(await substitutes()).toEqual([])
  })
})

describe("deciding", () => {
  it("is for somebody else than who entered it, unless the event allows it", { tags: "ci" }, async () => {
    await answer("李龚", null, { answer: "LEAVE", reason: "住院" })
    expect(codeOf(await decide("APPROVED", "", session.organiser))).toBe("entered_by_yourself")
    const settings = { leaveNeedsSecondPerson: false }
    await db().event.update({ where: { id: session.eventId }, data: { settings } })
    expect(codeOf(await decide("APPROVED", "", session.organiser))).toBe("accepted")
  })

  const approval = async () =>
    (await answersIn(session.eventId)).get(idOf("李龚"))?.findLast((said) => said.approval)?.approval

  it("can be entered for a leader, and the record names both", { tags: "ci" }, async () => {
    await answer("李龚", null, { answer: "LEAVE", reason: "住院" })
    const entered = { decision: "APPROVED", note: "", decidedBy: "李秋实" } as const
    accepted(await decidePresence(session.organiser, (await asked())[0]?.id ?? "", entered, NOW))
    expect(await approval()).toEqual({ how: "entered", name: "李秋实", enteredBy: session.organiser.name })
    expect(await rowOf("李龚", null)).toMatchObject({ decidedByName: "李秋实", enteredByName: session.organiser.name })
  })

  it("is not for the absent person, unless the office allows it", { tags: "ci" }, async () => {
    const { personId } = await db().participation.findUniqueOrThrow({ where: { id: idOf("李龚") } })
    await db().user.update({ where: { id: session.second.id }, data: { personId } })
    accepted(await ask("李龚", "day:2027-01-14"))
    expect(await decide("APPROVED")).toMatchObject({
      refusal: { code: "own_approval", others: [session.organiser.name] },
    })
    accepted(await withSelfApproval(() => decide("APPROVED")))
    expect(await approval()).toMatchObject({ how: "own", name: session.second.name })
  })

  it("is for those who run the event; a refusal says why", { tags: "ci" }, async () => {
    accepted(await ask("李龚", "day:2027-01-14"))
    expect(codeOf(await decide("APPROVED", "", session.clerk))).toBe("not_allowed")
    expect(codeOf(await decide("APPROVED", "", session.outsider))).toBe("no_such_leave")
    expect(codeOf(await decide("REFUSED"))).toBe("refusal_needs_reason")
    accepted(await decide("REFUSED", "须主持讨论"))
    expect(await ownRequests(await delegate("李龚"))).toMatchObject([
      { decision: "REFUSED", decisionNote: "须主持讨论" },
    ])
    accepted(await ask("李龚", "day:2027-01-14"))
    expect(await asked()).toMatchObject([{ decision: "PENDING", decisionNote: "" }])
  })

  it("tells the person by mail what was decided", async () => {
    const person = { participations: { some: { id: idOf("李龚") } } }
    await db().person.updateMany({ where: person, data: { email: "li@example.cn" } })
    accepted(await ask("李龚", "morning:2027-01-13"))
    accepted(await decide("APPROVED"))
    const mails = await db().outboxMessage.findMany({ where: { kind: "decision" } })
    expect(mails.map(({ payload }) => JSON.stringify(payload)).join()).toContain("您的请假申请已获批准：1月13日上午。")
  })
})

describe("leave from a part of the event", () => {
  it("waits for a decision; the person comes to the rest, which answers the question about the event", async () => {
    accepted(await ask("王伟", "afternoon:2027-01-13"))
    expect(await asked()).toMatchObject([{ name: "王伟", decision: "PENDING", reason: "出差" }])
    const leaves = async () =>
      (await waitingFor(session.organiser, NOW)).filter(({ code }) => code === "leave_to_decide")
    expect(await leaves()).toMatchObject([{ sentence: "王伟请假：1月13日下午" }])
    accepted(await decide("APPROVED"))
    expect(await leaves()).toEqual([])
    expect((await atOpening()).comes.has(idOf("王伟"))).toBe(true)
    expect(await rowOf("王伟", null)).toMatchObject({ standing: "attends" })
    const own = await ownPart(await delegate("王伟"))
    const away = own?.entries.filter((entry) => entry.away).map(({ meetingId }) => meetingId)
    expect(away).toEqual([session.debate])
  })

  it("asked twice at once is one request", async () => {
    const twice = await Promise.all([1, 2].map(() => ask("李龚", `meeting:${session.debate}`)))
    for (const outcome of twice) accepted(outcome)
    expect(await asked()).toHaveLength(1)
  })

  it("is one's own: others neither see it nor take it back", { tags: "ci" }, async () => {
    accepted(await ask("李龚", "day:2027-01-14"))
    const [leave] = await asked()
    expect(await ownRequests(await delegate("王伟"))).toEqual([])
    expect(codeOf(await withdrawLeave(await delegate("王伟"), leave?.id ?? "", NOW))).toBe("no_such_leave")
    accepted(await withdrawLeave(await delegate("李龚"), leave?.id ?? "", NOW))
    expect(await asked()).toEqual([])
  })

  it("needs a reason, a day of the event and a meeting of it", { tags: "ci" }, async () => {
    expect(codeOf(await ask("李龚", "day:2027-01-13", ""))).toBe("leave_needs_reason")
    expect(codeOf(await ask("李龚", "day:2027-01-15"))).toBe("no_such_day")
    expect(codeOf(await ask("李龚", `meeting:${session.eventId}`))).toBe("no_such_meeting")
  })
})
