import { beforeEach, describe, expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { changeToCheck } from "@/lib/workflows/late-change/queries/to-check"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { returnVersion } from "@/lib/workflows/publishing/store/check"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf, NOW, published } from "../publishing/flow"
import { type LateDesk, lateDesk, later } from "./desk"

freshDatabase()

let late: LateDesk
let session: LateDesk["session"]
beforeEach(async () => {
  late = await lateDesk()
  session = late.session
})

const leave = (name: string, meetingId: string) =>
  late.asked({
    what: "leave",
    who: late.idOf(name),
    scope: `meeting:${meetingId}`,
    reason: "住院",
    approvedBy: "李秋实",
  })
const undo = async (changeId: string) =>
  accepted(await undoChange(session.organiser, { eventId: session.eventId, changeId }, later(7)))
const check = async ({ versionId }: { versionId: string | null }) =>
  accepted(await confirmUrgent(session.checker, versionId ?? "", later(8)))
const publishedMeetings = async () => (await latestPublished(db(), session.eventId))?.snapshot.meetings ?? []
const publishedAway = async () =>
  (await publishedMeetings()).flatMap(({ away = [] }) => away.map(({ participationId }) => participationId))

describe("a second change while the first waits to be checked", () => {
  it("is checked and published together with it", async () => {
    accepted(await late.confirm(leave("张三", session.opening)))
    const second = accepted(await late.confirm(leave("李龚", session.debate)))
    const shown = await changeToCheck(session.checker, session.eventId)
    await check(second)
    expect(await publishedAway()).toEqual([late.idOf("张三"), late.idOf("李龚")])
    expect(shown?.changes.map(({ record }) => record.subject.name)).toEqual(["张三", "李龚"])
    const found = await changesOf(session.organiser, session.eventId)
    expect(found?.changes.map(({ version }) => version?.number)).toEqual([2, 2])
    const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: session.eventId } })
    expect((await latestPublished(db(), session.eventId))?.draftRevision).toBe(draftRevision)
  })

  it("leaves the first waiting when it is taken back", async () => {
    accepted(await late.confirm(leave("张三", session.opening)))
    const second = accepted(await late.confirm(leave("李龚", session.debate)))
    await check(await undo(second.changeId))
    expect(await publishedAway()).toEqual([late.idOf("张三")])
  })

  it("cannot be checked by whoever entered the first", async () => {
    const other = await makeUser("second-organiser", "ORGANISER")
    await db().eventMember.create({ data: { eventId: session.eventId, userId: other.id } })
    accepted(await late.confirm(leave("张三", session.opening)))
    const { versionId } = accepted(await late.confirm(leave("李龚", session.debate), {}, other))
    expect(await changeToCheck(session.organiser, session.eventId)).toBeNull()
    expect((await waitingFor(session.organiser, NOW)).map(({ code }) => code)).not.toContain("change_to_check")
    expect((await publishPageData(session.organiser, session.eventId))?.mayCheck).toBe(false)
    expect((await publishPageData(session.checker, session.eventId))?.mayCheck).toBe(true)
    expect(codeOf(await confirmUrgent(session.organiser, versionId ?? "", later(6)))).toBe("own_proposal")
    expect(codeOf(await returnVersion(session.organiser, versionId ?? "", "有误", later(6)))).toBe("own_proposal")
  })
})

it("the checker sees that a published change is being taken back", async () => {
  const made = accepted(await late.confirm(leave("张三", session.opening)))
  await check(made)
  await undo(made.changeId)
  expect(await changeToCheck(session.checker, session.eventId)).toMatchObject({ changes: [{ undone: true }] })
})

it("a change that went out with the whole draft is corrected when it is taken back", async () => {
  const { changeId } = accepted(await late.confirm(leave("张三", session.opening), { publish: false }))
  await published(session)
  await check(await undo(changeId))
  expect(await publishedAway()).toEqual([])
})

it("leave from a meeting does not publish its new time or note, which are still a draft", async () => {
  const before = (await publishedMeetings()).find(({ id }) => id === session.debate)
  const endsAt = new Date(Date.parse(before?.endsAt ?? "") - 600_000)
  await db().meeting.update({ where: { id: session.debate }, data: { note: "未定", endsAt } })
  const { affected } = await check(accepted(await late.confirm(leave("李龚", session.debate))))
  const after = (await publishedMeetings()).find(({ id }) => id === session.debate)
  expect(after).toMatchObject({ note: "", endsAt: before?.endsAt, away: [{ participationId: late.idOf("李龚") }] })
  expect(affected, "the confirmation to the absent person").toBe(1)
})

it("somebody who had no rank has none again when their new rank is taken back", async () => {
  const id = late.idOf("张三")
  await db().participation.update({ where: { id }, data: { rank: null } })
  const { changeId } = accepted(await late.confirm(late.asked({ what: "rank", who: id, rank: 1 }), { publish: false }))
  await undo(changeId)
  expect((await db().participation.findUniqueOrThrow({ where: { id } })).rank).toBeNull()
})
