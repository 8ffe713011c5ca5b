// @module-tag long
import { describe, expect, test } from "vitest"
import { askLeave } from "@/lib/core/leave/store/request"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { leaveFields } from "@/lib/core/presence/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { saveRotaShiftInput } from "@/lib/session/shifts/schema"
import { addHelpers } from "@/lib/session/shifts/store/helpers"
import { addHolder } from "@/lib/session/shifts/store/holders"
import { saveShift, sendRota } from "@/lib/session/shifts/store/shifts"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { saveRegistrationSettings } from "@/lib/workflows/registration/store/settings"
import { listChanges } from "@/lib/workflows/review/queries/changes"
import { heldAtFirst } from "@/lib/workflows/review/rules/offers"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { proposeVersion, publishDraft } from "@/lib/workflows/review/store/submit"
import { conference, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { freshDatabase } from "@/tests/support/database"
import { accepted, codeOf } from "../publishing/flow"
import { openLink, withMailAndClock } from "../registration/visitor"

freshDatabase({ forEachTest: true })
withMailAndClock()

const PEOPLE = `Name,Email,Workshop
Ann Young,ann@example.org,Maps
Bo Chen,bo@example.org,Coins
Cy Diaz,cy@example.org,Coins`

/** A conference whose keynote Cy chairs. Its organiser has moved that, and has the review open. */
async function reviewing({ isFirst = false } = {}) {
  const forum = await conference()
  const { actor, eventId } = forum
  await forum.addProgramme()
  accepted(await forum.addPeople(PEOPLE))
  const meeting = (title) => db().meeting.findFirstOrThrow({ where: { eventId, title } })
  const { id: meetingId } = await meeting("Keynote")
  const participationId = await forum.idOf("Cy Diaz")
  await db().meetingScope.create({ data: { meetingId, role: "CHAIR", kind: "PERSON", participationId, position: 9 } })
  await db().meeting.update({ where: { id: meetingId }, data: { chairText: "Cy Diaz" } })
  if (!isFirst) await forum.publish()
  await forum.openForm()
  accepted(await saveRegistrationSettings(actor, { eventId, isOn: true, needsApproval: false, privacyNote: "x" }, NOW))
  async function move(title) {
    const { id, revision, roomId, startsAt, endsAt } = await meeting(title)
    const [from, to] = [startsAt, endsAt].map((at) => toMinutes(at) + 5)
    accepted(await editPlan(moveMeetings)(actor, { eventId, moves: [{ meetingId: id, revision, roomId, from, to }] }))
  }
  await move("Keynote")
  async function preview(held = []) {
    const { draftRevision } = await forum.event()
    const choices = previewInput.parse({ eventId, held })
    const review = { ...choices, shown: accepted(await previewReview(actor, choices, NOW, "en")).shown }
    const input = { eventId, draftRevision, number: isFirst ? 1 : 2, answerBy: null, review }
    return {
      review,
      publish: () => publishDraft(actor, input, NOW),
      propose: () => proposeVersion(actor, eventId, "", NOW, undefined, review),
    }
  }
  const published = async (title) =>
    (await latestPublished(db(), eventId)).snapshot.meetings.find((own) => own.title === title)
  return { ...forum, ...(await openLink(forum)), move, meeting, preview, published }
}

async function shrinkStudio(seats: number) {
  const { id, layouts } = await db().room.findFirstOrThrow({ where: { name: "Studio" } })
  await db().room.update({
    where: { id },
    data: { layouts: JSON.parse(JSON.stringify(layouts).replace("300", String(seats))) },
  })
}

const says = (name, reply) => async (forum) => accepted(await forum.answer(name, reply))
const asksLeave = async ({ delegateOf, meeting }) => {
  const fields = leaveFields.parse({ scope: `meeting:${(await meeting("Coins")).id}`, reason: "A call" })
  accepted(await editPlan(askLeave)(await delegateOf("Bo Chen"), fields, null, NOW))
}
const registers = async ({ send, confirm }) => {
  await send("Di Evans", "di@example.org")
  await confirm("di@example.org")
  expect(await db().participation.count({ where: { person: { name: "Di Evans" } } })).toBe(1)
}

/** Each with the kinds of the parts that it leaves for the next review. */
const REPLIES = [
  ["a yes", says("Ann Young", { answers: { Workshop: "Maps" } }), []],
  ["a no", says("Ann Young", { reply: "DECLINED" }), []],
  ["other days", says("Ann Young", { days: [THURSDAY], answers: { Workshop: "Maps" } }), []],
  ["another workshop", says("Ann Young", { answers: { Workshop: "Coins" } }), []],
  [
    "a guest",
    says("Ann Young", { guests: [{ name: "Ed Young", answers: {}, diet: "" }], answers: { Workshop: "Maps" } }),
    ["person"],
  ],
  ["a registration", registers, ["person"]],
  ["a request for leave", asksLeave, []],
  ["the chair's no", says("Cy Diaz", { reply: "DECLINED" }), ["absence"]],
] as const

describe("after the preview", () => {
  test.each(REPLIES)("%s lets the move go out once, and decides nothing", async (_, reply, waiting) => {
    const forum = await reviewing()
    const { publish } = await forum.preview()
    await reply(forum)
    accepted(await publish())
    const { startsAt, chair } = await forum.published("Keynote")
    expect([startsAt, chair]).toEqual(["2027-01-14T09:35:00.000Z", [await forum.idOf("Cy Diaz")]])
    expect(await forum.unpublished()).toEqual(waiting)
    expect(heldAtFirst(await listChanges(await forum.event(), NOW, "en"))).toEqual([])
    const messages = await db().outboxMessage.count()
    expect((await publish()).ok).toBe(false)
    expect([await db().planVersion.count(), await db().outboxMessage.count()]).toEqual([2, messages])
  })

  test("no ordinary reply stops the first publication", async () => {
    const forum = await reviewing({ isFirst: true })
    const { publish } = await forum.preview()
    for (const [, reply] of REPLIES.slice(0, -1)) await reply(forum)
    accepted(await publish())
    expect(codeOf(await publish())).toBe("already_published")
  })

  test("a chair's no stops the first version by name, until a preview has been made without them", async () => {
    const forum = await reviewing({ isFirst: true })
    const { publish, propose } = await forum.preview()
    await REPLIES.at(-1)[1](forum)
    const refused = { ok: false, refusal: { code: "role_vacated", name: "Cy Diaz", title: "Keynote" } }
    expect([await publish(), await propose()]).toEqual([refused, refused])
    accepted(await (await forum.preview()).publish())
    expect((await forum.published("Keynote")).chair).toEqual([])
  })

  test.each(["Ann Young", "Cy Diaz"])(
    "beside replies, a shift's new holder %s, whom the preview did not count, refuses the press",
    async (name) => {
      const forum = await reviewing()
      const { actor, eventId } = forum
      const hours = { from: `${THURSDAY}T13:00`, to: `${THURSDAY}T17:00` }
      const shift = { eventId, post: "Door", needed: 2, meetingId: (await forum.meeting("Coins")).id, ...hours }
      const [shiftId] = accepted(await saveShift(actor, saveRotaShiftInput.parse(shift), NOW)).ids
      const personIds = [await forum.idOf("Cy Diaz"), await forum.idOf("Ann Young")]
      const rename = (to) =>
        db().person.updateMany({ where: { participations: { some: { id: personIds[1] } } }, data: { name: to } })
      await rename(name)
      const putOn = async (personId) =>
        accepted(await addHolder(actor, { eventId, shiftId, personId, fromShiftId: null }, NOW))
      accepted(await addHelpers(actor, { eventId, personIds, lines: "" }, NOW))
      await putOn(personIds[0])
      accepted(await sendRota(actor, { eventId }, NOW))
      await forum.move("Coins")
      const held = [`place:${(await forum.meeting("Keynote")).id}`]
      const first = await forum.preview(held)
      await says("Bo Chen", { answers: { Workshop: "Maps" } })(forum)
      await putOn(personIds[1])
      expect(codeOf(await first.publish())).toBe("draft_changed")
      await rename("Ann Young")
      const second = await forum.preview(held)
      await says("Bo Chen", { answers: { Workshop: "Coins" } })(forum)
      await says("Ann Young", { reply: "DECLINED" })(forum)
      accepted(await second.publish())
    },
  )

  test("no reply stops a submission, or releases what was held back", async () => {
    const forum = await reviewing()
    await forum.move("Panel")
    const { propose } = await forum.preview([`place:${(await forum.meeting("Panel")).id}`])
    for (const [, reply] of REPLIES) await reply(forum)
    const { versionId } = accepted(await propose())
    const sentences = (await listChanges(await forum.event(), NOW, "en", versionId)).flatMap((own) => own.sentences)
    expect(sentences.join()).toContain("Keynote")
    expect(sentences.join()).not.toMatch(/Panel.*moves|Di Evans/)
  })

  test.each([false, true])("a colleague's edit between replies refuses the press (first: %s)", async (isFirst) => {
    const forum = await reviewing({ isFirst })
    const edits = [
      () => forum.move("Keynote"),
      async () => accepted(await forum.addPeople("Name,Email\nFay Gray,fay@example.org")),
      async () => accepted(await forum.setCell("Bo Chen", "Workshop", "Maps")),
    ]
    for (const edit of edits) {
      const { publish, propose } = await forum.preview()
      await REPLIES[0][1](forum)
      await edit()
      await REPLIES[3][1](forum)
      expect([codeOf(await publish()), codeOf(await propose())]).toEqual(["draft_changed", "draft_changed"])
    }
  })

  test("a workshop that replies have overfilled does not stop the press", async () => {
    const forum = await reviewing()
    await forum.move("Coins")
    await shrinkStudio(2)
    const { publish } = await forum.preview()
    await REPLIES[3][1](forum)
    expect(codeOf(await (await forum.preview()).publish())).toBe("not_ready")
    accepted(await publish())
  })

  test("a reply does not excuse a problem that the preview has shown", async () => {
    const forum = await reviewing({ isFirst: true })
    await shrinkStudio(1)
    const { publish, review } = await forum.preview()
    await REPLIES[0][1](forum)
    expect(codeOf(await publish())).toBe("not_ready")
    review.shown = review.shown.replace('"isBlocked":true', '"isBlocked":false')
    expect(codeOf(await publish())).toBe("draft_changed")
  })
})
