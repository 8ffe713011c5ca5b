import { actorOfLink, type OpenedLink, opensNoun } from "@/lib/core/directory/queries/standing-links"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import { SIGNED } from "@/lib/deputies/suggestions/queries/filters"
import { authorOfStandingLink } from "@/lib/deputies/suggestions/queries/own"
import type { Prisma } from "@/lib/generated/prisma/client"
import { db, type Tx } from "@/lib/platform/db"
import type { Handling, HandlingActor, SignerActor, UnitActor } from "../schema/handling"

export const isUnit = (actor: HandlingActor): actor is UnitActor => "unitId" in actor
export const isSigner = (actor: HandlingActor): actor is SignerActor => "personId" in actor

/** Null for the link of a person, and for one that does not open suggestions. */
export async function unitOfLink(link: OpenedLink): Promise<UnitActor | null> {
  const { unitId } = await db().standingLink.findUniqueOrThrow({ where: { id: link.id }, select: { unitId: true } })
  return unitId !== null && opensNoun(link, "suggestions") ? { ...actorOfLink(link), unitId } : null
}

/** Whoever opens their own items by this link. The leader of a key suggestion need be no deputy. Null for the link of a unit. */
export async function signerOfLink(link: OpenedLink): Promise<SignerActor | null> {
  const { personId } = link
  return personId !== null && opensNoun(link, "suggestions")
    ? { ...actorOfLink(link), personId }
    : authorOfStandingLink(link)
}

/** The parts that reply to a deputy. */
export const REPLYING = { part: { not: "assisting" }, endedOn: "" } satisfies Prisma.SuggestionAssignmentWhereInput

/**
 * The parts that an actor may open: the desk all, a unit what it has been handed and still has, a person the replying parts of the
 * items that they have signed or supervise. Null: none.
 */
export async function openTo(
  actor: HandlingActor,
  tx: Tx = db(),
): Promise<Prisma.SuggestionAssignmentWhereInput | null> {
  if (isUnit(actor)) return { unitId: actor.unitId, endedOn: "" }
  if (!isSigner(actor)) return (await atDesk(actor, tx)) ? {} : null
  const { personId } = actor
  return {
    ...REPLYING,
    suggestion: { OR: [{ signers: { some: { personId, ...SIGNED } } }, { key: { leaderId: personId } }] },
  }
}

/**
 * Whether a rating by this actor could be the rated unit's own. A unit's link opens the pages of its liaisons, so they rate by their own standing link or on paper.
 * An account is barred when its person works in that unit.
 */
export async function speaksForUnit(
  actor: HandlingActor,
  { unitId, unitName }: Handling,
  tx: Tx = db(),
): Promise<boolean> {
  if (isUnit(actor)) return true
  if (actor.kind === "user") return (await tx.user.count({ where: { id: actor.id, person: { unit: unitName } } })) > 0
  if (!isSigner(actor) || actor.kind === "standingLink") return false
  const asAgent = { unit: unitName, role: "liaison", participationId: actor.participationId }
  const asLiaison = { id: unitId ?? "", liaisonId: actor.personId }
  return (await tx.unitAgent.count({ where: asAgent })) + (await tx.unit.count({ where: asLiaison })) > 0
}
