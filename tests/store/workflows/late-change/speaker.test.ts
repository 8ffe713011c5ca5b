// @module-tag long
import { expect, onTestFinished, test, vi } from "vitest"
import { ownEvent } from "@/app/_link/home/data"
import { importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { eventFor } from "@/lib/core/events/queries/access"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { createEvent } from "@/lib/core/events/store/create"
import { previewSchedule } from "@/lib/core/meetings/queries/import"
import { restoreMeeting } from "@/lib/core/meetings/store/cancel"
import { deskFor } from "@/lib/day/attendance/queries/desk"
import { db } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { loadScheduleWords } from "@/lib/workflows/publishing/queries/schedule-words"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { previewInput, reviewChoices } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { conference, FRIDAY, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { freshDatabase } from "@/tests/support/database"
import { makeChange, tryChange, undoAndReview } from "@/tests/support/late-change"
import { LONDON } from "@/tests/support/office-profile"
import { textOf } from "@/tests/support/pdf-text"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { accepted, MONDAY, smallOffice } from "@/tests/support/small-office"

freshDatabase({ forEachTest: true })

test("a speaker who drops out without a reason leaves the programme, and the undo brings them back", async () => {
  const { admin } = await smallOffice("Federation", [])
  await saveOfficeProfile(LONDON)
  const details = { title: "Forum", shortTitle: "", startsOn: "2027-03-09", endsOn: "2027-03-09", zone: LONDON.zone }
  const { eventId } = accepted(await createEvent(admin, details, initialSettings()))
  const list = "Name,Email\nAnn Young,a@example.org\nTom Reed,t@example.org\nEve Hill,e@example.org"
  const programme = "Date,Start,End,Session,Room,Speaker\n2027-03-09,14:00,15:00,Maps,Studio,Ann Young; Tom Reed"
  accepted(await importRosterFile(admin, eventId, Buffer.from(list), "people.csv"))
  accepted(await importScheduleFile(admin, eventId, Buffer.from(programme), "programme.csv"))
  const event = async () => (await eventFor(admin, eventId)).event
  const session = async () => (await latestPublished(db(), eventId)).snapshot.meetings[0]
  const { draftRevision } = await event()
  accepted(await publishDraft(admin, { eventId, draftRevision, number: 1, answerBy: null }, MONDAY))
  const { speak } = await session()
  expect(speak).toHaveLength(2)
  const { id: who } = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "Tom Reed" } } })

  const change = changeInput.parse({ eventId, happened: { what: "leave", who, scope: "event" } })
  const { lines } = await tryChange(admin, change, MONDAY)
  expect(JSON.stringify(lines.answers.find(({ by }) => by === "meetings.roles"))).toContain("Eve Hill")
  const { changeId } = accepted(await makeChange(admin, change, MONDAY))
  expect(await session()).toMatchObject({ speak: speak.filter((id) => id !== who) })
  accepted(await undoAndReview(admin, { eventId, changeId }, MONDAY))
  expect(await session()).toMatchObject({ speak })
})

/** A published conference at which Sara, the only speaker of a workshop, has sent her apologies. */
async function afterApologies() {
  const forum = await conference()
  const { actor, eventId } = forum
  const programme = `Date,Start,End,Session,Room,Speaker,Capacity
${THURSDAY},11:00,12:00,Maps,Hall,Sara Quinn,30
${THURSDAY},11:00,12:00,Coins,Studio,Tom Reed,30
${THURSDAY},12:30,13:30,Lunch,Refectory,,
${FRIDAY},11:00,12:00,Closing,Hall,Nadia Voss,`
  accepted(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(programme), "programme.csv"))
  accepted(await forum.addPeople("Name,Email,Workshop\nAnn Young,a@example.org,Maps\nEve Hill,e@example.org,Coins"))
  await forum.openForm()
  await forum.publish()
  accepted(await forum.answer("Sara Quinn", { reply: "DECLINED" }))
  const { id: maps } = await db().meeting.findFirstOrThrow({ where: { eventId, title: "Maps" } })
  const preview = async (choices = {}) =>
    accepted(await previewReview(actor, previewInput.parse({ eventId, ...choices }), NOW, "en"))
  const [followUp] = (await preview()).followUps
  return {
    ...forum,
    maps,
    lines: followUp.answers.flatMap(({ lines }) => lines),
    published: async () => (await latestPublished(db(), eventId)).snapshot,
    findings: async () =>
      (await findingStream(await forum.event())).findings
        .filter(({ code }) => code.startsWith("speaker"))
        .map(({ code, about }) => [code, about]),
    today: async () => (await waitingFor(actor, NOW, "en")).filter(({ code }) => code === "speaker_away"),
    previewWith: (answers) => preview({ decisions: { [followUp.key]: { answers } } }),
    async decide(answers) {
      const choices = reviewChoices.parse({ decisions: { [followUp.key]: { answers } } })
      const review = { ...choices, shown: (await preview(choices)).shown }
      const { draftRevision } = await forum.event()
      accepted(await editPlan(publishDraft)(actor, { eventId, draftRevision, number: 2, answerBy: null, review }, NOW))
    },
  }
}

test("apologies of a speaker are named with her session, which keeps a warning when nobody takes over", async () => {
  const { eventId, idOf, today, findings, decide } = await afterApologies()
  expect(await today()).toMatchObject([
    {
      sentence: "Sara Quinn is not coming, and is to speak at or lead Maps",
      href: `/events/${eventId}/publish?only=${await idOf("Sara Quinn")}`,
    },
  ])
  expect(await findings()).toEqual([["speaker_not_there", "Maps"]])
  await decide({})
  expect(await today()).toEqual([])
  expect(await findings()).toEqual([["speaker_lost", "Maps"]])
})

test("anybody who is free can take over, and so can somebody new", async () => {
  const { maps, lines, decide, published, findings, idOf } = await afterApologies()
  const { people } = lines.find(({ key }) => key === `SPEAK ${maps}`).choice
  expect(people.map(({ name }) => name)).toEqual(["Ann Young", "Nadia Voss"])
  await decide({ [`meetings:SPEAK ${maps}`]: "new:Ida Lund" })
  const plan = await published()
  expect(plan.meetings.find(({ id }) => id === maps).speak).toEqual([await idOf("Ida Lund")])
  expect(plan.people.map(({ name }) => name)).toContain("Ida Lund")
  expect(await findings()).toEqual([])
})

test("the review cancels a session without a speaker, and the undo restores it", async () => {
  const { actor, eventId, maps, decide, published, findings } = await afterApologies()
  const session = async () => (await published()).meetings.find(({ id }) => id === maps)
  await decide({ [`meetings:speakerless ${maps}`]: "cancel" })
  expect(await session()).toMatchObject({ cancelled: true, speak: [] })
  expect(await findings()).toEqual([])
  const { id: changeId } = await db().lateChange.findFirstOrThrow({ where: { eventId } })
  accepted(await undoAndReview(actor, { eventId, changeId }, NOW))
  expect(await session()).toMatchObject({ cancelled: false })
  expect(await findings()).toEqual([["speaker_lost", "Maps"]])
})

test("the option of a cancelled session is no choice, and its people are asked to choose again", async () => {
  const { actor, eventId, maps, decide, table, list, linkOf, publish } = await afterApologies()
  const atDesk = async () =>
    (await deskFor(actor, eventId, THURSDAY, NOW, "en")).lines.find(({ name }) => name === "Ann Young").sessions
  const onPhone = async () => (await ownEvent(await linkOf("Ann Young"), "en", NOW)).lines.map(({ text }) => text)
  await decide({ [`meetings:speakerless ${maps}`]: "cancel" })
  expect(await atDesk()).toEqual(["Maps (cancelled)"])
  expect((await table())["Ann Young"].Workshop).toBe("Maps (cancelled)")
  const total = (await list()).totals.flatMap(({ lines }) => lines).find(({ label }) => label.startsWith("Maps"))
  expect(total).toEqual({ label: "Maps (cancelled)", only: expect.any(String), count: 1 })
  expect(await onPhone()).toContain("Maps is cancelled. Please choose again")
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: maps } })
  accepted(await editPlan(restoreMeeting)(actor, { eventId, meetingId: maps, revision }))
  expect(await atDesk()).toEqual(["Maps (cancelled)"])
  await publish()
  expect(await atDesk()).toEqual(["Maps · Hall"])
  expect((await table())["Ann Young"].Workshop).toBe("Maps")
  expect(await onPhone()).not.toContain("Maps is cancelled. Please choose again")
})

test("the cancellation asks those who had chosen the session to choose again", async () => {
  const { maps, previewWith } = await afterApologies()
  const { texts } = (await previewWith({ [`meetings:speakerless ${maps}`]: "cancel" })).messages
  expect(texts.filter(({ text }) => text.includes("Please choose again")).map(({ name }) => name)).toEqual([
    "Ann Young",
  ])
})

test("a mail with the schedule names a chosen session that is cancelled", async () => {
  const { actor, eventId, maps, decide, published } = await afterApologies()
  await decide({ [`meetings:speakerless ${maps}`]: "cancel" })
  const plan = await published()
  const { event } = await eventFor(actor, eventId)
  const wordsOf = await loadScheduleWords(
    { tx: db(), event, plan, now: NOW },
    plan.people.map(({ id }) => id),
  )
  const told = plan.people.filter(({ id }) =>
    wordsOf(id, "en").mail().summary?.includes("Maps, which you chose, is cancelled."),
  )
  expect(told.map(({ name }) => name)).toEqual(["Ann Young"])
})

test("the lists for the doors show apologies at once", async () => {
  const { actor, eventId, published, answer } = await afterApologies()
  const meeting = (await published()).meetings.find(({ title }) => title === "Lunch").id
  const marks = async (kind) => {
    const asked = documentInput.parse({ kind, meeting: kind === "sign-in" ? meeting : undefined, version: "latest" })
    const { bytes } = accepted(await printDocument(actor, eventId, asked, { now: NOW, locale: "en" }))
    return (await textOf(bytes)).flatMap(({ boxes }) => boxes).filter(({ text }) => /Apologies/.test(text)).length
  }
  const before = [await marks("sign-in"), await marks("session-lists")]
  accepted(await answer("Eve Hill", { reply: "DECLINED" }))
  expect(await marks("sign-in")).toBeGreaterThan(before[0])
  expect(await marks("session-lists")).toBeGreaterThan(before[1])
})

test("a speaker is at the meals of the day on which they speak, and the desk calls them a speaker", async () => {
  const { actor, eventId, published, schedule, unpublished } = await afterApologies()
  const { meetings, people } = await published()
  const { attend } = meetings.find(({ title }) => title === "Lunch")
  const names = people.filter(({ id }) => attend.includes(id)).map(({ name }) => name)
  expect(names).toContain("Tom Reed")
  expect(names).not.toContain("Nadia Voss")
  expect(await schedule("Tom Reed")).toEqual(["Coins", "Lunch"])
  expect(await unpublished()).toEqual(["absence"])
  const { lines } = await deskFor(actor, eventId, THURSDAY, NOW, "en")
  expect(lines.find(({ name }) => name === "Tom Reed").days).toBe("Speaker")
})

test("an attendee who cancels on their link gets a confirmation", async () => {
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  onTestFinished(vi.unstubAllEnvs)
  const { answer } = await afterApologies()
  const confirmations = async () =>
    (await db().outboxMessage.findMany({ where: { kind: "place" } })).map(({ payload }) => [
      payload.to,
      payload.subject,
    ])
  accepted(await answer("Eve Hill", {}))
  expect(await confirmations()).toEqual([])
  accepted(await answer("Eve Hill", { reply: "DECLINED" }))
  expect(await confirmations()).toEqual([["e@example.org", expect.stringContaining("you are not coming")]])
})

test("the import of a programme says that its capacities are limits", async () => {
  const { actor, eventId } = await conference()
  const bytes = Buffer.from(`Date,Start,End,Session,Room,Capacity\n${THURSDAY},11:00,12:00,Maps,Hall,30`)
  const { notes } = accepted(
    await previewSchedule(actor, { eventId, answers: {}, file: { name: "programme.csv", bytes } }),
  )
  expect(notes.map(({ code }) => code).filter((code) => /capacity|kept/.test(code))).toEqual(["schedule_capacity"])
})
