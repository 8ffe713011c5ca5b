import { expect, test } from "vitest"
import { askOfFields, fieldsOf } from "@/components/schedule/board/form/fields"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { rosterOf } from "@/lib/core/meetings/queries/roster"
import { pickedOf } from "@/lib/core/meetings/rules/form-scopes"
import { findGroupChoices } from "@/lib/core/meetings/rules/group-choices"
import { updateMeetingInput } from "@/lib/core/meetings/schema"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { updateGroup } from "@/lib/core/people/store/groups"
import { db } from "@/lib/platform/db"
import { findingsFor } from "@/lib/schedule/conflicts/queries/findings"
import { unseatedMeetings } from "@/lib/seating/queries/unseated"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { conference, FRIDAY, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { LONDON } from "@/tests/support/office-profile"
import { pickerOf, randomOf } from "@/tests/support/random"

freshDatabase({ forEachTest: true })

const PEOPLE = `Name,Group,Workshop
Ann Lee,North,Maps
Bob Ray,North,Coins
Cy Marsh,South,Maps
Di Park,South,Coins
Ed Moss,East,Maps`

const PROGRAMME = `Date,Start,End,Session,Room,Speakers,Attendees
${THURSDAY},09:00,10:00,Opening keynote,Hall,Flo Hart,Everyone
${THURSDAY},10:00,10:20,Coffee break,Refectory,,Everyone
${THURSDAY},11:00,12:00,Maps,Hall,Bob Ray,
${THURSDAY},11:00,12:00,Coins,Studio,,
${THURSDAY},12:00,13:00,Lunch,Refectory,,Everyone
${THURSDAY},14:00,15:00,North group meeting,Hall,,North
${THURSDAY},14:00,15:00,South group meeting,Studio,,South and East
${THURSDAY},14:30,15:30,Posters,Studio,,
${THURSDAY},19:00,21:00,Gala dinner,Refectory,,Everyone
${FRIDAY},11:00,12:00,Closing plenary,Hall,,Everyone`

/** Words that earlier rules took a meaning from. */
const WORDS = [
  "Lunch",
  "Gala dinner",
  "Coffee break",
  "Registration",
  "Closing plenary",
  "Site visit",
  "Breakout",
  "Lobby",
  "Ballroom",
  "Staff",
  "Speakers",
  "Maps",
  "全体会议",
  "分组讨论",
  "晚宴",
  "大堂",
]

/** All that follows from the plan, without its words. */
async function behaviour({ actor, eventId, event }) {
  const plan = await draftPlan(db(), await event())
  const { findings } = await findingsFor(actor, eventId)
  const holds = await db().occupancy.findMany({
    where: { eventId },
    orderBy: [{ causeId: "asc" }, { subjectId: "asc" }],
  })
  return {
    people: plan.people.map(({ id }) => id),
    sessions: plan.meetings.map(({ id, kind, open, attend, chair, speak, notOpenTo }) => ({
      id,
      kind,
      open,
      attend,
      chair,
      speak,
      notOpenTo,
    })),
    unmatched: (await meetingPlansOf(eventId)).flatMap(({ scopes }) => scopes.filter(({ kind }) => kind === "TEXT")),
    findings: findings.map(({ finding }) => [finding.code, finding.meetingIds]),
    holds: holds.map(({ causeId, subjectId, from, to, exclusive }) => [causeId, subjectId, from, to, exclusive]),
    seated: (await unseatedMeetings(eventId)).map(({ meeting, isForEverybody }) => [meeting.id, isForEverybody]),
    choices: findGroupChoices(await meetingPlansOf(eventId)).map(({ groups }) => groups.map(({ id }) => id)),
  }
}

test.each([1, 2, 3, 4])("renaming sessions, rooms and groups changes no behaviour (seed %i)", async (seed) => {
  const pick = pickerOf(randomOf(seed))
  const forum = await conference()
  const { actor, eventId } = forum
  accepted(await forum.addPeople(PEOPLE))
  accepted(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(PROGRAMME), "programme.csv"))
  const before = await behaviour(forum)
  expect(new Set(before.seated.map(([, isForEverybody]) => isForEverybody))).toEqual(new Set([true, false]))
  expect(before.findings.length).toBeGreaterThan(0)
  expect(before.choices.length).toBeGreaterThan(0)

  const unused = [...WORDS]
  const freshName = () => unused.splice(unused.indexOf(pick(unused)), 1)[0]
  for (const { id } of await db().room.findMany())
    await db().room.update({ where: { id }, data: { name: freshName() } })
  for (const { id, kind } of await db().group.findMany({ where: { eventId } }))
    accepted(await updateGroup(actor, { eventId, id, kind, name: freshName(), shortName: "" }))
  const roster = await rosterOf(await forum.event())
  for (const session of await meetingPlansOf(eventId)) {
    const form = { ...askOfFields(fieldsOf(session, null, THURSDAY, LONDON.zone)), people: pickedOf(session, roster) }
    const input = { ...form, title: pick(WORDS), eventId, meetingId: session.id, revision: session.revision }
    accepted(await editPlan(updateMeeting)(actor, updateMeetingInput.parse(input)))
  }
  expect(await behaviour(forum)).toEqual(before)
})
