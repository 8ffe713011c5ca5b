import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { endMember } from "@/lib/core/directory/store/members"
import { bulkUpdate, updateParticipant } from "@/lib/core/people/store/edit"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { accepted, NOW } from "../publishing/flow"
import { at, smallSession } from "../publishing/session"
import { atForm } from "./busy-session"
import { lateDesk } from "./desk"

freshDatabase()
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

test("a form asks before a seated person of a published event gains or loses the vote", async () => {
  const { eventId, organiser, people } = (await lateDesk()).session
  const { id: groupId } = await db().group.findFirstOrThrow({ where: { eventId, shortName: "南坪镇" } })
  const edit = (id: string, patch: object) => atForm(() => updateParticipant(organiser, { eventId, id, patch }))
  expect((await edit(people.张三, { groupId, category: "DEPUTY", duty: "团长" })).asked).toBe("")
  expect((await edit(people.周海燕, { groupId })).asked).toBe("")
  const several = { eventId, ids: [people.赵四, people.周海燕], patch: { category: "OBSERVER" as const } }
  expect((await atForm(() => bulkUpdate(organiser, several))).asked).toMatch(/^赵四的.*座位/)

  const draft = await smallSession("draft")
  const unpublished = { eventId: draft.eventId, id: draft.people.王伟, patch: { category: "OBSERVER" as const } }
  expect((await atForm(() => updateParticipant(draft.organiser, unpublished))).asked).toBe("")
})

test("a membership that ends during a session is asked about, offered on Today, and not counted at later meetings", async () => {
  const late = await lateDesk()
  const { eventId, organiser, outsider, people, opening } = late.session
  const eve = at("2027-01-12", "18:00")
  vi.spyOn(clock, "now").mockReturnValue(eve)
  const keepers = { create: { userId: outsider.id } }
  const { id: bodyId } = await db().body.create({ data: { name: "县十九届人大", kind: "congress", keepers } })
  await db().event.update({ where: { id: eventId }, data: { bodyId, startsOn: "2027-01-11" } })
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: people.赵四 } })
  const { id: memberId } = await db().bodyMember.create({ data: { bodyId, personId, category: "DEPUTY" } })
  const admin = await makeUser("admin", "ADMINISTRATOR")
  const end = (untilDay: string, actor = admin) => atForm(() => endMember(actor, { memberId, untilDay }))
  const offered = async () => (await waitingFor(organiser, eve)).filter(({ code }) => code === "out_of_office")
  const line = async () =>
    (await meetingPageFor(organiser, opening, "zh-CN", eve))?.lines.find(({ area }) => area === "people")

  expect((await end("2027-01-14")).asked).toBe("")
  expect(await offered()).toEqual([])
  const unseen = (await end("2027-01-12", outsider)).asked
  expect(unseen).toContain("其他 1 项")
  expect(unseen).not.toContain("县人大二次会议")
  const { asked, agree } = await end("2027-01-12")
  expect(asked).toMatch(/县人大二次会议.*临时变动/s)
  await agree()
  expect(await offered()).toMatchObject([
    { href: `/events/${eventId}/change?what=leave&who=${people.赵四}&scope=event` },
  ])
  expect(await line()).toMatchObject({ state: "attention", text: expect.stringMatching(/ 3 · .*1 人/) })

  const leave = { what: "leave", who: people.赵四, scope: "event", reason: "离任", approvedBy: "主任" }
  accepted(await late.confirm(late.asked(leave), { publish: false }))
  expect(await offered()).toEqual([])
  expect((await line())?.text).not.toContain("资格")
})
