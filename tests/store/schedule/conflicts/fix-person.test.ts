import { expect, test } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { changeSignUp } from "@/lib/core/guest-list/store/change-sign-up"
import { db } from "@/lib/platform/db"
import { conflictPlanOf } from "@/lib/schedule/conflicts/queries/plan"
import { loadSignUpChoices } from "@/lib/schedule/conflicts/queries/sign-up-choices"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { openChoices, personFixes } from "@/lib/schedule/conflicts/rules/person-fixes"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { takeOffSession } from "@/lib/schedule/conflicts/store/fix-person"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { conference, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

const PROGRAMME = `Date,Start,End,Session,Room,Speakers
${THURSDAY},11:00,12:00,Maps,Hall,Ann Lee
${THURSDAY},11:00,12:00,Coins,Studio,Cy Dow
${THURSDAY},14:00,15:00,Stamps,Studio,Cy Dow`
const PEOPLE = `Name,Email,Which workshop will you attend?
Ann Lee,ann@example.org,Coins
Bob Ray,bob@example.org,Stamps
Di Fox,di@example.org,Maps
Ed Gray,ed@example.org,Coins
Cy Dow,cy@example.org,`

/** Ann Lee speaks at Maps, and has signed up for Coins at the same time. */
async function stage() {
  const { actor, eventId, event, idOf, addPeople } = await conference()
  accepted(await addPeople(PEOPLE))
  accepted(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(PROGRAMME), "programme.csv"))
  const look = async () => {
    const prepared = prepare(await conflictPlanOf(await event()))
    const clashes = findConflicts(prepared.plan, prepared).filter(({ kind }) => kind === "person_twice")
    const peopleAt = (title: string) =>
      Array.from(
        prepared.peopleOf(prepared.plan.meetings.find((meeting) => meeting.title === title).id),
        (number) => prepared.roster.people[number].name,
      ).sort()
    return { prepared, fixes: clashes.flatMap((clash) => personFixes(clash, prepared)), peopleAt }
  }
  const undo = async () => {
    const { id } = await db().step.findFirstOrThrow({ where: { eventId }, orderBy: { id: "desc" } })
    accepted(await editPlan(undoOrRedo)(actor, { eventId, stepId: String(id), redo: false }))
  }
  return { actor, who: { eventId, participationId: await idOf("Ann Lee") }, idOf, look, undo }
}

test("each fix of one person's clash solves it, and can be undone", async () => {
  const { actor, who, idOf, look, undo } = await stage()
  const { prepared, fixes } = await look()
  expect(fixes.map(({ kind, meeting }) => `${kind} ${meeting.title}`)).toEqual([
    "signUp Coins",
    "replace Maps",
    "takeOff Maps",
  ])
  const [{ optionId }] = fixes
  const choices = openChoices(fixes[0], accepted(await loadSignUpChoices(actor, { ...who, optionId })), prepared)
  expect(choices.map(({ label }) => label).sort()).toEqual(["Maps", "Stamps"])
  const signUp = (newOptionId: string | null) => editPlan(changeSignUp)(actor, { ...who, optionId, newOptionId }, NOW)
  const takeOff = async (successorId: string | null) => {
    const { id: meetingId, revision } = (await look()).fixes[1].meeting
    return editPlan(takeOffSession)(actor, { ...who, meetingId, revision, successorId })
  }
  for (const [fix, title, people] of [
    [() => signUp(null), "Coins", ["Cy Dow", "Ed Gray"]],
    [() => signUp(choices.find(({ label }) => label === "Stamps").id), "Stamps", ["Ann Lee", "Bob Ray", "Cy Dow"]],
    [() => takeOff(null), "Maps", ["Di Fox"]],
    [async () => takeOff(await idOf("Bob Ray")), "Maps", ["Bob Ray", "Di Fox"]],
  ] as const) {
    accepted(await fix())
    const after = await look()
    expect([after.fixes, after.peopleAt(title)]).toEqual([[], people])
    await undo()
    expect((await look()).fixes).toHaveLength(3)
  }
  expect(await takeOff(who.participationId)).toMatchObject({ refusal: { code: "no_such_person" } })
  expect(await signUp(who.participationId)).toMatchObject({ refusal: { code: "answer_not_offered" } })
})
