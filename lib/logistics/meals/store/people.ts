import type { z } from "zod"
import { writeAudit, writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import { patchPeople } from "@/lib/core/people/store/edit"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { listedAmong } from "@/lib/logistics/buses/rules/listed"
import { unitReply } from "@/lib/session/unit-receipts/schema"
import { dietOfWords } from "../rules/diet"
import type { MealChoice, Sitting } from "../schema"
import type { dietInput, mealChoiceInput } from "../schema/inputs"
import { inMeals } from "./sittings"
import { sittingSubject } from "./write"

/** `choice` "": takes their exceptions back. */
export async function writeChoices(
  { tx, actor, event }: Writing,
  sittings: readonly Sitting[],
  ids: string[],
  choice: MealChoice | "",
): Promise<void> {
  const sittingIds = sittings.map(({ id }) => id)
  await tx.mealChoice.deleteMany({ where: { sittingId: { in: sittingIds }, participationId: { in: ids } } })
  if (choice !== "")
    await tx.mealChoice.createMany({
      data: sittingIds.flatMap((sittingId) => ids.map((participationId) => ({ sittingId, participationId, choice }))),
    })
  const record = { eventId: event.id, action: "meal.choose", after: { people: ids.length } }
  await writeAudits(
    tx,
    actor,
    sittings.map((sitting) => ({ ...record, subject: sittingSubject(sitting, event.zone) })),
  )
}

/** Sets, or takes back, an exception for these people at these sittings. Refusals: those of `listedAmong`, no_such_sitting. */
export const chooseMeals = (
  actor: UserActor,
  { eventId, sittingIds, choice, ...input }: z.output<typeof mealChoiceInput>,
  now: Date,
) =>
  inMeals<null>(actor, eventId, now, async (writing, { sittings, context }) => {
    const people = listedAmong(context.participants, input.participationIds)
    if (!people.ok) return people
    const chosen = sittings.filter(({ id }) => sittingIds.includes(id))
    if (chosen.length === 0 || chosen.length < new Set(sittingIds).size) return refuse({ code: "no_such_sitting" })
    await writeChoices(
      writing,
      chosen,
      people.value.map(({ id }) => id),
      choice,
    )
    return accept(null)
  })

/**
 * Enters what people said of their diet, in the field that the list of people shows. Without a diet, one in their unit's receipt is
 * taken back too, because it would count in its place. Refusals: diet_needs_words, and those of `listedAmong`.
 */
export const enterDiet = (actor: UserActor, { eventId, words, ...input }: z.output<typeof dietInput>, now: Date) =>
  inMeals<null>(actor, eventId, now, async ({ tx, event }, { context }) => {
    const people = listedAmong(context.participants, input.participationIds)
    if (!people.ok) return people
    if (input.diet === "other" && words === "") return refuse({ code: "diet_needs_words", input: "words" })
    const diet = input.diet === "other" ? dietOfWords(words) : input.diet
    const ids = people.value.map(({ id }) => id)
    const replies = diet === "" ? await tx.unitReply.findMany({ where: { participationId: { in: ids } } }) : []
    for (const { participationId, content } of replies)
      await tx.unitReply.update({
        where: { participationId },
        data: { content: { ...unitReply.parse(content), diet } },
      })
    await raiseDraft(tx, eventId)
    const patched = await patchPeople(tx, actor, eventId, await groupedPeople(eventId, tx, ids), { diet })
    const subject = { kind: "meal", id: eventId, title: event.shortTitle }
    await writeAudit(tx, actor, { eventId, action: "meal.diet", subject, after: { people: ids.length } })
    return patched.ok ? accept(null) : patched
  })
