import { expect, it } from "vitest"
import { motionCounts } from "@/lib/deputies/suggestions/queries/deputies"
import { authorOfDelegate, itemForAuthor, ownOverview } from "@/lib/deputies/suggestions/queries/own"
import { deskItem } from "@/lib/deputies/suggestions/queries/pages"
import { similarForAuthor } from "@/lib/deputies/suggestions/queries/similar"
import { textMark } from "@/lib/deputies/suggestions/rules/text"
import { intakeInput, OWN_STEPS } from "@/lib/deputies/suggestions/schema/inputs"
import { acceptItems, motionsToSuggestions, openItems } from "@/lib/deputies/suggestions/store/check"
import { saveIntake } from "@/lib/deputies/suggestions/store/intakes"
import { recountMotions } from "@/lib/deputies/suggestions/store/jobs"
import { saveOwnDraft } from "@/lib/deputies/suggestions/store/own-draft"
import { takeOwnStep } from "@/lib/deputies/suggestions/store/own-steps"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { DEADLINE, draftOf, EARLY, handedIn, itemOf, LATE, sessionWithIntake, step, TEXT } from "./session"

freshDatabase()

it("a signature belongs to the text that was seen, and a change asks for it again", async () => {
  const session = await sessionWithIntake("a")
  const [lead, other] = [0, 1].map(session.deputy)
  if (!lead || !other) throw new Error("two deputies are needed")
  const input = draftOf(session, { invited: [other.personId] })
  const { itemId } = input
  const first = accepted(await saveOwnDraft(lead, input, EARLY))
  const lines = await linesOfPerson({
    ...other,
    now: EARLY.getTime() / 60_000,
    meetings: [],
    stateOf: () => "waiting",
  } as never)
  expect(lines.map(({ sentence }) => sentence.key)).toEqual(
    expect.arrayContaining(["personLines.toSign", "personLines.until"]),
  )
  accepted(await step(other, itemId, "sign"))

  const changed = { ...input, plan: "改线。", seen: first }
  expect(codeOf(await saveOwnDraft(lead, { ...changed, invited: undefined }, EARLY))).toBe("suggestion_is_signed")
  accepted(await saveOwnDraft(lead, changed, EARLY))
  expect(await itemOf(itemId)).toMatchObject({ version: 2, signers: [{}, { answer: "invited", signedVersion: 1 }] })
  expect((await itemForAuthor(other, itemId, EARLY))?.earlier).toMatchObject([TEXT])
  expect(codeOf(await takeOwnStep(other, { itemId, step: "sign", seen: first, reason: "" }, EARLY))).toBe(
    "signed_text_changed",
  )
  expect(codeOf(await saveOwnDraft(lead, { ...changed, plan: "另一窗口。" }, EARLY))).toBe(
    "suggestion_changed_meanwhile",
  )
  accepted(await step(other, itemId, "sign"))
  expect((await itemOf(itemId)).signers[1]).toMatchObject({ answer: "signed", signedVersion: 2 })
})

it("a form sent twice at once makes one item; the same text again, a long text and an ended mandate are refused", async () => {
  const session = await sessionWithIntake("b")
  const lead = session.deputy(0)
  const input = draftOf(session)
  const send = async () => [
    codeOf(await saveOwnDraft(lead, input, EARLY)),
    codeOf(await step(lead, input.itemId, "handIn")),
  ]
  expect((await Promise.all([send(), send()])).flat()).toEqual(Array(4).fill("accepted"))
  expect(await db().suggestion.count({ where: { intakeId: session.intakeId } })).toBe(1)

  const twin = draftOf(session, { grounds: " 路面 破损" })
  accepted(await saveOwnDraft(lead, twin, EARLY))
  expect(codeOf(await step(lead, twin.itemId, "handIn"))).toBe("suggestion_sent_twice")
  expect(codeOf(await saveOwnDraft(lead, draftOf(session, { plan: "路".repeat(5000) }), EARLY))).toBe(
    "suggestion_too_long",
  )
  const gone = session.deputy(1)
  await db().mandateChange.create({
    data: { participationId: gone.participationId, cause: "resigned", at: EARLY, basis: "" },
  })
  expect(await saveOwnDraft(lead, draftOf(session, { invited: [gone.personId] }), EARLY)).toMatchObject({
    refusal: { code: "signer_mandate_ended", name: gone.name },
  })
  expect(codeOf(await saveOwnDraft(gone, draftOf(session), EARLY))).toBe("author_mandate_ended")
})

it("a motion is judged at the deadline, by the signers who are then in office, and one that falls short becomes a suggestion", async () => {
  const session = await sessionWithIntake("c")
  const { organiser, deputy } = session
  const sound = await handedIn(session, [0, 1, 2], { kind: "motion" })
  const short = await handedIn(session, [3, 4, 5], { kind: "motion" })
  const late = draftOf(session, { kind: "motion", title: "另一件", invited: [1, 2].map((at) => deputy(at).personId) })
  accepted(await saveOwnDraft(deputy(0), late, EARLY))
  accepted(await step(deputy(1), late.itemId, "sign"))
  expect(await step(deputy(0), late.itemId, "handIn")).toMatchObject({
    refusal: { code: "motion_falls_short", valid: 2 },
  })
  expect(codeOf(await step(deputy(2), late.itemId, "sign", LATE))).toBe("motion_too_late")
  accepted(await step(deputy(2), late.itemId, "sign", DEADLINE))
  expect(codeOf(await step(deputy(0), late.itemId, "handIn", LATE))).toBe("motion_too_late")
  accepted(await step(deputy(0), late.itemId, "toSuggestion", LATE))
  accepted(await step(deputy(0), late.itemId, "handIn", LATE))
  expect(codeOf(await step(deputy(1), sound, "decline", LATE))).toBe("motion_too_late")
  expect(codeOf(await step(deputy(0), sound, "withdraw", LATE))).toBe("motion_too_late")

  const resigned = (at: number, when: Date) => ({
    participationId: deputy(at).participationId,
    cause: "resigned",
    at: when,
    basis: "",
  })
  await db().mandateChange.createMany({ data: [resigned(2, LATE), resigned(5, DEADLINE)] })
  const later = new Date(DEADLINE.getTime() + 120_000)
  const counts = await motionCounts(db(), [await itemOf(sound), await itemOf(short)], later)
  expect([...counts.values()]).toMatchObject([{ valid: 3 }, { valid: 2, ended: [deputy(5).name], isFinal: true }])
  await recountMotions(later)
  await recountMotions(later)
  expect(await db().auditEntry.count({ where: { action: "suggestion.recount" } })).toBe(2)
  expect(codeOf(await acceptItems(organiser, { itemIds: [sound, short], subject: "" }, later))).toBe(
    "motion_falls_short",
  )
  accepted(await motionsToSuggestions(organiser, { itemIds: [short], reason: "联名不足" }, later))
  expect(await itemOf(short)).toMatchObject({ kind: "suggestion", wasMotion: true, state: "accepted", number: "1" })
})

it("between sessions the members of a body hand in suggestions, until their membership or the intake ends", async () => {
  const session = await sessionWithIntake("d")
  const { organiser, deputy } = session
  const members = [
    { personId: deputy(0).personId },
    { personId: deputy(1).personId, untilDay: "2027-01-12" },
    { personId: deputy(2).personId },
  ]
  const body = await db().body.create({
    data: {
      name: "代表大会",
      kind: "congress",
      members: { create: members },
      keepers: { create: { userId: organiser.id } },
    },
  })
  const input = {
    intakeId: newId(),
    title: "闭会期间",
    year: 2027,
    source: `body:${body.id}`,
    signersNeeded: 10,
    closesAt: "2027-01-14T12:00",
  }
  const between = { ...session, ...accepted(await saveIntake(organiser, intakeInput.parse(input), EARLY)) }
  expect((await itemOf(await handedIn(between, [0, 2]))).state).toBe("handedIn")
  expect(codeOf(await saveOwnDraft(deputy(0), draftOf(between, { kind: "motion" }), EARLY))).toBe(
    "motion_needs_session",
  )
  expect(codeOf(await saveOwnDraft(deputy(1), draftOf(between), EARLY))).toBe("author_mandate_ended")
  expect(codeOf(await saveOwnDraft(deputy(3), draftOf(between), EARLY))).toBe("no_such_intake")
  const late = draftOf(between)
  accepted(await saveOwnDraft(deputy(2), late, LATE))
  expect(codeOf(await step(deputy(2), late.itemId, "handIn", LATE))).toBe("intake_closed")
})

it("every deputy against every other's item: nothing is read, found or changed, until the office opens it", async () => {
  const session = await sessionWithIntake("e", 3)
  const { organiser, deputy } = session
  const text = { ...TEXT, title: "关于治理野猪的建议", grounds: "野猪啃食玉米。", plan: "组织猎捕。" }
  const draft = draftOf(session, text)
  accepted(await saveOwnDraft(deputy(0), draft, EARLY))
  const ids = [
    draft.itemId,
    await handedIn(session, [1], { ...text, contact: "13911112222" }),
    await handedIn(session, [2], text),
  ]
  accepted(await acceptItems(organiser, { itemIds: ids.slice(1, 2), subject: "" }, EARLY))
  const found = async (at: number) =>
    (await similarForAuthor(deputy(at), { ...text, itemId: newId() })).map(({ id }) => id)
  const before = await Promise.all(ids.map(itemOf))
  for (const [owner, itemId] of ids.entries())
    for (const reader of [0, 1, 2].filter((at) => at !== owner)) {
      expect(await itemForAuthor(deputy(reader), itemId, EARLY)).toBeNull()
      expect(await found(reader)).not.toContain(itemId)
      const overwritten = await saveOwnDraft(
        deputy(reader),
        { ...draft, itemId, plan: "改", seen: textMark(text) },
        EARLY,
      )
      expect(codeOf(overwritten)).toBe("no_such_suggestion")
      for (const name of OWN_STEPS) await step(deputy(reader), itemId, name)
    }
  expect(await Promise.all(ids.map(itemOf))).toEqual(before)
  expect(await deskItem(organiser, draft.itemId, EARLY)).toBeNull()

  const [, opened = ""] = ids
  accepted(await openItems(organiser, { itemIds: [opened], isOpen: true }, EARLY))
  expect(await found(0)).toEqual([opened])
  expect((await itemForAuthor(deputy(0), opened, EARLY))?.item).toMatchObject({ text, contact: "" })
  expect((await ownOverview(deputy(0), { q: "野猪", page: 1 }, EARLY)).open.map(({ id }) => id)).toEqual([opened])

  const { id: eventId } = await db().event.create({
    data: { title: "座谈会", shortTitle: "座谈会", startsOn: "2027-02-01", endsOn: "2027-02-01" },
  })
  const elsewhere = await db().participation.create({
    data: { eventId, personId: deputy(0).personId, category: "DEPUTY" },
  })
  expect(await authorOfDelegate({ ...deputy(0), eventId, participationId: elsewhere.id })).toBeNull()
  expect(await authorOfDelegate(deputy(0))).toEqual(deputy(0))
})
