import { loadReceiptLink } from "@/lib/core/accounts/store/receipt-links"
import { TAKEN_OFF } from "@/lib/core/people/queries/taken-off"
import { receiptStateOf } from "@/lib/core/presence/rules/answer"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { LinkHolder } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { answerableBy } from "@/lib/session/unit-receipts/queries/units"
import type { LinkPlace } from "../schema/link-place"
import { loadPlaceMeals } from "./place-meals"

/** Which places a link answers for. Null for a link that is no unit's. */
async function loadReach(tx: Tx, actor: LinkHolder, eventId: string): Promise<Prisma.ParticipationWhereInput | null> {
  const receipt = actor.kind === "standingLink" ? await loadReceiptLink(tx, { id: actor.linkId }) : null
  if (receipt) return receipt.eventId === eventId ? { forUnit: receipt.unit } : null
  const own = actor.kind === "delegate" && actor.eventId !== eventId ? null : await answerableBy(actor, eventId, tx)
  if (!own) return null
  const members = { id: { in: own.members.map(({ id }) => id) } }
  return actor.kind === "delegate" ? { OR: [members, { forUnit: { in: own.units } }] } : members
}

/** The places that the holder of a link fills, named or not, in the order of the list. */
export async function loadLinkPlaces(
  actor: LinkHolder,
  eventId: string,
  now: Date,
  tx: Tx = db(),
): Promise<LinkPlace[]> {
  const reach = await loadReach(tx, actor, eventId)
  if (!reach) return []
  const places = await tx.participation.findMany({
    where: { eventId, forUnit: { not: "" }, listedUntil: null, NOT: TAKEN_OFF, AND: reach },
    orderBy: [{ listNumber: "asc" }, { id: "asc" }],
    include: {
      person: { select: { name: true, post: true, isPlaceholder: true } },
      unitReply: { select: { presenceId: true } },
      presence: { where: { ...WHOLE_EVENT, noticeId: null, endedAt: null, answer: { not: "ATTEND" } } },
    },
  })
  if (places.length === 0) return []
  const plan = (await latestPublished(tx, eventId))?.snapshot
  const meals = await loadPlaceMeals(tx, eventId, places, now)
  const attendeeIds = places.map(({ id, presence }) => presence[0]?.substituteId ?? id)
  const itineraries = plan && itinerariesOf(plan, new Set(attendeeIds))
  return places.map(({ id, forUnit, askedFor, inPlaceOf, person, unitReply, presence: [request] }): LinkPlace => {
    const next = itineraries
      ?.get(request?.substituteId ?? id)
      ?.find(({ seat, cancelled, away, endsAt }) => seat && !cancelled && !away && new Date(endsAt) > now)
    const isUnitsWord = request !== undefined && request.id === unitReply?.presenceId
    return {
      id,
      askedFor,
      inPlaceOf,
      unit: forUnit,
      name: person.isPlaceholder ? "" : person.name,
      post: person.isPlaceholder ? "" : person.post,
      absence: request
        ? {
            id: request.id,
            isUnitsWord,
            standing: receiptStateOf(request),
            substituteName: request.substituteName,
            refusal: isUnitsWord && request.decision === "REFUSED" ? request.decisionNote : "",
          }
        : null,
      ...(meals.has(id) && { meal: meals.get(id) }),
      seat: next?.seat ? { at: next.seat, meeting: plan?.meetings.length === 1 ? "" : next.title } : null,
    }
  })
}
