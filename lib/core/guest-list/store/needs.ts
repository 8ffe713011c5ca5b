import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { needsFrom, storedDiet } from "@/lib/core/people/rules/needs"
import { ANSWERED_FIELDS } from "@/lib/core/people/schema/origins"
import { recordOrigins, sourceOf } from "@/lib/core/people/store/origins"
import type { Attendee } from "../schema"

type Needs = { readonly diet: string; readonly accessNeeds?: string }

/** Stores needs that were typed on a link. The ticks that seating reads follow them. Callers check permissions. */
export async function writeNeeds(
  { tx, actor, event, now }: Writing,
  { id, name }: Pick<Attendee, "id" | "name">,
  typed: Needs,
): Promise<void> {
  const diet = storedDiet(typed.diet)
  const before = await tx.participation.findUniqueOrThrow({ where: { id }, select: { diet: true, accessNeeds: true } })
  const { accessNeeds = before.accessNeeds } = typed
  const given = ANSWERED_FIELDS.filter((key) => typed[key] !== undefined && (typed[key] !== "" || before[key] !== ""))
  await recordOrigins(
    tx,
    given.map((key) => ({ id, key })),
    sourceOf(actor),
    now,
  )
  if (before.diet === diet && before.accessNeeds === accessNeeds) return
  const was = needsFrom(before.accessNeeds)
  const is = needsFrom(accessNeeds)
  const ticks = (["wheelchair", "nearExit"] as const)
    .filter((tick) => was[tick] !== is[tick])
    .map((tick) => [tick, is[tick]])
  await tx.participation.update({ where: { id }, data: { diet, accessNeeds, ...Object.fromEntries(ticks) } })
  const subject = { kind: "participation", id, title: name }
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "people.update",
    subject,
    before,
    after: { diet, accessNeeds },
  })
}
