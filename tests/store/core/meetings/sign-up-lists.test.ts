import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { pickedOf } from "@/lib/core/meetings/rules/form-scopes"
import { updateMeetingInput } from "@/lib/core/meetings/schema"
import { writeAttendeesIn } from "@/lib/core/meetings/store/attendees"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { db, inTransaction } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { parseEventFile } from "@/lib/workflows/event-file/rules/read"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { conference, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { asOwner, freshDatabase } from "@/tests/support/database"

freshDatabase({ forEachTest: true })

const upgrade = () => asOwner(readFileSync("prisma/migrations/0147_sign_up_lists_and_steps/migration.sql", "utf8"))
const MAPS = 'Workshop: "Maps"'

/** A published conference whose workshops list their sign-ups as release 0.5 did. Bo is on two lists, and Cy was also added by hand. */
async function listedConference() {
  const stage = await conference()
  const { actor, eventId, idOf } = stage
  accepted(await stage.addPeople("Name,Email\nAl Orr,al@example.org\nBo Kew,bo@example.org\nCy Dunn,cy@example.org"))
  await stage.addProgramme()
  const ids = { Al: await idOf("Al Orr"), Bo: await idOf("Bo Kew"), Cy: await idOf("Cy Dunn") }
  const session = async (title) => (await meetingPlansOf(eventId)).find((meeting) => meeting.title === title)
  async function list(title, scopeText, people) {
    const scopes = people.map(([name, ref]) => ({ role: "ATTEND", kind: "PERSON", ref, participationId: ids[name] }))
    const listed = { ...(await session(title)), scopeText, scopes }
    accepted(await inTransaction((tx) => writeAttendeesIn(tx, actor, eventId, () => [listed])))
  }
  await list("Coins", "Coins; Medals", [
    ["Bo", "Coins"],
    ["Cy", "Coins"],
    ["Bo", "Medals"],
    ["Cy", ""],
  ])
  await list("Maps", MAPS, [["Cy", MAPS]])
  await list("Maps", MAPS, [["Al", MAPS]])
  await stage.publish()
  const attendees = async (title) =>
    (await session(title)).scopes.map(({ ref, participationId }) => [
      Object.keys(ids).find((name) => ids[name] === participationId),
      ref,
    ])
  return { ...stage, session, attendees }
}

test("the upgrade names each listed person singly and once, and leaves nothing to publish or to send", async () => {
  const { attendees, session, unpublished } = await listedConference()
  const waiting = await db().outboxMessage.count()
  await upgrade()
  expect(await attendees("Maps")).toEqual([["Al", ""]])
  expect(await attendees("Coins")).toEqual([
    ["Bo", ""],
    ["Cy", ""],
  ])
  expect((await session("Maps")).scopeText).toBe(MAPS)
  expect(await unpublished()).toEqual([])
  expect(await db().outboxMessage.count()).toBe(waiting)
})

test("a change of a list can be undone after the upgrade", async () => {
  const { actor, eventId, attendees } = await listedConference()
  await upgrade()
  const { id } = await db().step.findFirstOrThrow({ where: { eventId, area: "meetings" }, orderBy: { id: "desc" } })
  accepted(await editPlan(undoOrRedo)(actor, { eventId, stepId: String(id), redo: false }))
  expect(await attendees("Maps")).toEqual([["Cy", ""]])
})

test("a session that listed 600 people keeps them when its form is saved", async () => {
  const { actor, eventId, session, addPeople } = await listedConference()
  accepted(
    await addPeople(`Name,Email\n${Array.from({ length: 597 }, (_, at) => `Di Fenn,di${at}@example.org`).join("\n")}`),
  )
  const { id: meetingId } = await session("Panel")
  const participants = await db().participation.findMany({ where: { eventId } })
  await db().meetingScope.createMany({
    data: participants.map(({ id }) => ({
      meetingId,
      role: "ATTEND",
      kind: "PERSON",
      ref: "Panel",
      participationId: id,
    })),
  })
  await upgrade()
  const before = await session("Panel")
  const when = { day: THURSDAY, from: "14:00", to: "15:00" }
  const people = pickedOf(before, { groups: [], participants: [] })
  const form = updateMeetingInput.parse({ ...before, ...when, eventId, meetingId, note: "Bring questions", people })
  accepted(await updateMeeting(actor, form))
  expect((await session("Panel")).scopes).toHaveLength(600)
})

test("an event file with such lists gives what the upgrade gives", async () => {
  const { actor, eventId } = await listedConference()
  const exported = async () =>
    String((await exportEvent(actor, eventId, { personalData: true, packed: false }, NOW))?.bytes)
  const read = accepted(parseEventFile(await exported())).tables.MeetingScope
  await upgrade()
  expect(read.filter(({ kind }) => kind === "PERSON").map(({ ref }) => ref)).toEqual(["", "", ""])
  expect(read).toEqual(JSON.parse(await exported()).tables.MeetingScope)
})
