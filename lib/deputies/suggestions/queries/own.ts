import { mayIssueLinks } from "@/lib/core/accounts/policy"
import type { LinkGuard } from "@/lib/core/contracts/links"
import { actorOfLink, type OpenedLink, opensNoun } from "@/lib/core/directory/queries/standing-links"
import { eventsAllowing } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { DelegateActor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { ownSteps } from "../rules/own-steps"
import { takesItems } from "../rules/signers"
import type { LinkedAuthor, OwnStep } from "../schema/inputs"
import type { Intake } from "../schema/intake"
import type { Item } from "../schema/item"
import { deputiesOf, motionCounts } from "./deputies"
import { atDesk, suggestionSettingsOf } from "./desk"
import { ACCEPTED, ownItems, readableBy, titleHas } from "./filters"
import { earlierTexts, intakeOf, NEWEST_INTAKES, readItems } from "./items"

/** The intakes on whose lists a person stands as a deputy, in office or not. */
const listing = (personId: string): Prisma.SuggestionIntakeWhereInput => ({
  OR: [
    { event: { participations: { some: { personId, category: "DEPUTY", standsForId: null } } } },
    { body: { members: { some: { personId, category: "DEPUTY" } } } },
  ],
})

async function isDeputy(personId: string): Promise<boolean> {
  if ((await db().suggestionIntake.count({ where: listing(personId) })) > 0) return true
  return (await db().suggestionSigner.count({ where: { personId } })) > 0
}

/** Whoever issues a link knows its address. So only the links of a session that takes items, or of its body, open a deputy's items. */
async function opensItems(eventIds: readonly string[], tx: Tx = db()): Promise<boolean> {
  const ofEvents = { id: { in: [...eventIds] } }
  const OR = [{ event: ofEvents }, { body: { events: { some: ofEvents } } }]
  return (await tx.suggestionIntake.count({ where: { OR } })) > 0
}

/** The deputy behind a personal link; null when the link opens no motions and suggestions. */
export async function authorOfDelegate(delegate: DelegateActor): Promise<LinkedAuthor | null> {
  const { kind, name, eventId, participationId } = delegate
  if (eventId !== OFFICE_ID && !(await opensItems([eventId]))) return null
  const place = await db().participation.findUnique({ where: { id: participationId }, select: { personId: true } })
  return place && (await isDeputy(place.personId)) ? { kind, name, eventId, participationId, ...place } : null
}

/** The same for a standing link. */
export async function authorOfStandingLink(link: OpenedLink): Promise<LinkedAuthor | null> {
  const { personId, reach } = link
  if (!personId || !(await isDeputy(personId))) return null
  if (reach && !opensNoun(link, "suggestions") && !(await opensItems(reach))) return null
  return { ...actorOfLink(link), personId }
}

/** The links of signers and of units open items that only the desk reads. A session that takes items issues links to its deputies' anyway. */
export const linkGuard: LinkGuard = async (tx, actor) => {
  if (await atDesk(actor, tx)) return {}
  const issues = await opensItems(await eventsAllowing(actor, mayIssueLinks, tx), tx)
  return {
    closedPersons: { OR: [{ keySuggestions: { some: {} } }, ...(issues ? [] : [{ signatures: { some: {} } }])] },
    closedUnits: { suggestionAssignments: { some: { endedOn: "" } } },
  }
}

/** The intakes in which a deputy can hand in now: sessions first. */
export async function openIntakesOf({ personId }: LinkedAuthor, now: Date): Promise<Intake[]> {
  const rows = await db().suggestionIntake.findMany({
    where: listing(personId),
    orderBy: [{ kind: "desc" }, ...NEWEST_INTAKES],
  })
  return rows.map(intakeOf).filter((intake) => takesItems(intake, now))
}

/** So many of a deputy's own items are listed, and so many open ones on a page. */
const LISTED = { own: 300, open: 30 }
const NEWEST: Prisma.SuggestionOrderByWithRelationInput[] = [
  { handedInAt: { sort: "desc", nulls: "first" } },
  { id: "desc" },
]

/** A deputy's first page. `q` and `page` choose among the items that are open to all. */
export async function ownOverview(author: LinkedAuthor, { q, page }: { q: string; page: number }, now: Date) {
  const own = await readItems(db(), ownItems(author.personId), { orderBy: NEWEST, take: LISTED.own })
  const open = await readItems(
    db(),
    { isOpen: true, ...ACCEPTED, ...titleHas(q) },
    { orderBy: NEWEST, skip: (page - 1) * LISTED.open, take: LISTED.open + 1 },
  )
  return {
    own,
    open: open.slice(0, LISTED.open),
    hasMore: open.length > LISTED.open,
    counts: await motionCounts(db(), own, now),
    intakes: await openIntakesOf(author, now),
    zone: (await officeSettingsOf()).zone,
  }
}

/** What another deputy reads of an open item: neither the contact, nor who was asked and did not sign. */
const asOpened = (item: Item): Item => ({
  ...item,
  contact: "",
  reason: "",
  signers: item.signers.filter(({ answer }) => answer === "signed"),
})

/** An item as this deputy may read it; null when they may not. */
export async function itemForAuthor({ personId }: LinkedAuthor, itemId: string, now: Date) {
  const [found] = await readItems(db(), { id: itemId, ...readableBy(personId) })
  if (!found) return null
  const isOwn = found.signers.some((signer) => signer.personId === personId && signer.answer !== "declined")
  const item = isOwn ? found : asOpened(found)
  const into = item.mergedIntoId && (await db().suggestion.findUnique({ where: { id: item.mergedIntoId } }))
  return {
    item: item.state === "handedOver" ? item : { ...item, units: [] },
    isOwn,
    mergedIntoNumber: into ? into.number : null,
    earlier: isOwn ? await earlierTexts(db(), item) : [],
    count: isOwn ? (await motionCounts(db(), [item], now)).get(item.id) : undefined,
    zone: (await officeSettingsOf()).zone,
  }
}

/** What the form of a draft offers. `intakeId`: the one that is asked for. */
export async function writingChoices(author: LinkedAuthor, intakeId: string, draft: Item | undefined, now: Date) {
  const open = await openIntakesOf(author, now)
  const intakes = draft && !open.some(({ id }) => id === draft.intake.id) ? [draft.intake, ...open] : open
  const intake = intakes.find(({ id }) => id === intakeId) ?? intakes[0]
  const deputies = (intake && (await deputiesOf(db(), intake, now))) ?? []
  const { longestText } = await suggestionSettingsOf()
  return { intake, intakes, deputies, longestText, zone: (await officeSettingsOf()).zone }
}

/** How many items wait for this deputy's signature, and how many of their own were sent back. */
export async function ownWaiting({ personId }: LinkedAuthor, now: Date): Promise<{ toSign: number; sentBack: number }> {
  const items = await readItems(db(), { ...ownItems(personId), state: { notIn: ["handedOver", "withdrawn"] } })
  const withStep = (step: OwnStep): Item[] => items.filter((item) => ownSteps(item, personId, now).includes(step))
  return {
    toSign: withStep("sign").length,
    sentBack: withStep("handIn").filter(({ state }) => state === "sentBack").length,
  }
}
