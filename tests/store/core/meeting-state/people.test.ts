// @module-tag long
import { expect, test } from "vitest"
import { rosterPersonFor } from "@/lib/core/people/queries/roster"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import { db } from "@/lib/platform/db"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { lateDesk } from "@/tests/store/workflows/late-change/desk"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

const EVENING = at("2027-01-13", "18:00")
const NIGHT = at("2027-01-13", "20:00")

test("the page and the minutes of a closed meeting show the people with whom it closed", async () => {
  const { session, idOf } = await lateDesk()
  const { eventId, organiser, opening, debate } = session
  for (const meetingId of [opening, debate])
    accepted(await changeMeetingState(organiser, { eventId, meetingId, to: "closed" }, EVENING))
  const peopleAt = async (meetingId: string) => [
    (await meetingPageFor(organiser, meetingId, "zh-CN", NIGHT))?.lines.find(({ area }) => area === "people")?.text,
    (await minutesFor(organiser, meetingId, NIGHT))?.written.head.present,
  ]
  const shown = async () => [await peopleAt(opening), await peopleAt(debate)]
  const before = await shown()
  const { id: groupId } = await db().group.findFirstOrThrow({ where: { eventId, position: 1 } })
  accepted(await updateParticipant(organiser, { eventId, id: idOf("赵四"), patch: { category: "OBSERVER" } }))
  accepted(await updateParticipant(organiser, { eventId, id: idOf("王伟"), patch: { groupId } }))
  expect(await shown()).toEqual(before)
  await published(session, NIGHT)
  expect(await shown()).toEqual(before)
})

test("the list knows before a deletion who has to stay for a closed meeting", async () => {
  const { session, idOf } = await lateDesk()
  const { eventId, organiser, debate: meetingId } = session
  const stays = async (name: string) => (await rosterPersonFor(organiser, eventId, idOf(name)))?.person.mustStay
  expect(await stays("王伟")).toBeFalsy()
  accepted(await changeMeetingState(organiser, { eventId, meetingId, to: "closed" }, EVENING))
  expect([await stays("王伟"), await stays("赵四")]).toEqual([true, false])
})
