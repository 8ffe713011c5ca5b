import { eventTraits } from "@/lib/core/events/rules/assembly"
import { describeNeeds } from "@/lib/core/people/rules/describe-needs"
import type { Actor } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { accept } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { cateringList, withLateGuests } from "../rules/catering"
import { printedFormat } from "../schema/printed"
import { loadDiners, type People } from "./diners"
import { type PlanToPrint, planToPrint } from "./plan"

/** One hash of the whole list, whatever language it is printed in. Null when the plan has no such meeting. */
export function cateringDigest(plan: PlanToPrint["plan"], meetingId: string, people: People): string | null {
  const words = wordsFor("en", "people")
  const needs = new Map(people.map((person) => [person.id, { ...describeNeeds(person, words), meal: person.meal }]))
  const t = wordsFor("en", "documents")
  const list = cateringList({ plan, version: null, now: new Date(0), locale: "en", t }, meetingId, needs)
  // The diets by table follow from the other rows, and the hashes of lists printed by earlier releases lack them.
  const rows = list?.detailed.flatMap((block) =>
    block.title !== t("catering.dietsByTable") ? block.rows.map((row) => JSON.stringify(row)) : [],
  )
  return rows ? fingerprint(rows.sort().join()) : null
}

/**
 * The plan to cater for: a guest must not be left out because a change is unpublished.
 * `knownDraft`: the draft, if the caller has built it already.
 */
export async function cateringPlan(
  actor: Actor,
  { access: { event }, plan, version, release }: PlanToPrint,
  knownDraft?: PlanToPrint["plan"],
): Promise<PlanToPrint["plan"]> {
  if (eventTraits(event).followsCongressRules) return plan
  const known = version === null && release === null ? plan : knownDraft
  const draft = known ? accept({ plan: known }) : await planToPrint(actor, event.id, "draft")
  return withLateGuests(plan, draft.ok ? draft.value.plan : plan)
}

export type StaleCatering = { meetingId: string; title: string; version: "latest" | "draft" }

/** Meetings whose needs, seats or head counts have changed since their caterer's list was last printed. */
export async function staleCateringLists(actor: Actor, eventId: string): Promise<StaleCatering[]> {
  const prints = await db().printRecord.findMany({
    where: { eventId, kind: "catering" },
    orderBy: [{ createdAt: "desc" }, { id: "desc" }],
    distinct: ["meetingId"],
  })
  if (prints.length === 0) return []
  const stale: StaleCatering[] = []
  const draft = prints.some(({ versionNumber }) => versionNumber === null)
    ? await planToPrint(actor, eventId, "draft")
    : null
  for (const version of ["latest", "draft"] as const) {
    const printed = prints.filter(({ versionNumber }) => (versionNumber === null) === (version === "draft"))
    if (printed.length === 0) continue
    const found = version === "draft" ? draft : await planToPrint(actor, eventId, version)
    if (!found?.ok) continue
    const plan = await cateringPlan(actor, found.value, draft?.ok ? draft.value.plan : undefined)
    for (const { id, title, cancelled } of plan.meetings) {
      const contents = printed.find(({ meetingId }) => meetingId === id)?.contents
      if (
        contents &&
        !cancelled &&
        printedFormat.open(contents).choices.digest !== cateringDigest(plan, id, await loadDiners(eventId, id))
      )
        stale.push({ meetingId: id, title, version })
    }
  }
  return stale
}
