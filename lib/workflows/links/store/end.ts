import type { z } from "zod"
import type { oneAccountInput } from "@/lib/core/accounts/schema"
import type { LiveLink } from "@/lib/core/accounts/schema/live-links"
import { setDisabled } from "@/lib/core/accounts/store/access"
import { manageAccounts } from "@/lib/core/accounts/store/account-rows"
import { writeAudits } from "@/lib/core/audit/store"
import type { LinkEnding } from "@/lib/core/contracts/links"
import { mayOpenDirectory } from "@/lib/core/directory/policy"
import { inParts } from "@/lib/core/people/store/in-parts"
import type { User } from "@/lib/generated/prisma/client"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { helpedHolder } from "../queries/helped"
import { namedFor } from "../queries/left-behind"
import { idsKnownBy, linksFor, type SourcedLink } from "../queries/live"
import type { disableInput, EndedLinks, endLinksInput, NamedLink, replaceAllInput } from "../schema"
import { endAllOf, tellNewAddress } from "./end-all"

/** A second press waits, and then finds the links gone. */
const takeTurn = (tx: Tx): Promise<number> => tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('ending-links'))`

/** Messages carry the address of their reader's page. A new standing link leads to every event, so its holder gets one message. */
async function tellHolders(tx: Tx, links: readonly LiveLink[], now: Date): Promise<string[]> {
  const byMessage = links.filter(({ handOver }) => handOver === "message")
  const standing = new Set(byMessage.filter(({ kind }) => kind === "standing").map(({ personId }) => personId))
  const due = byMessage.filter(({ kind, personId }) => kind === "standing" || !standing.has(personId))
  const unreached: string[] = []
  for (const [, some] of groupedBy(due, ({ event }) => event?.id)) {
    const personIds = some.map(({ personId }) => personId as string)
    unreached.push(...(await tellNewAddress(tx, personIds, now, some[0]?.event)))
  }
  return [...new Set(unreached)]
}

async function end(tx: Tx, links: readonly SourcedLink[], ending: LinkEnding): Promise<Omit<EndedLinks, "reprint">> {
  const { actor, renew, now } = ending
  for (const [source, some] of groupedBy(links, (link) => link.source))
    for (const ids of inParts(some.map(({ id }) => id))) await source.end(tx, ids, ending)
  const records = links.map(({ id, kind, holder: title, personId, event }) => ({
    eventId: event?.id,
    action: renew ? "links.replace" : "links.revoke",
    subject: personId ? { kind: "person", id: personId, title } : { kind: "links", id, title },
    after: { kind },
  }))
  for (const part of inParts(records)) await writeAudits(tx, actor, part)
  const renewed = renew ? links : []
  return {
    count: links.length,
    unreached: await tellHolders(tx, renewed, now),
    byHand: renewed.filter(({ handOver }) => handOver === "byHand"),
  }
}

const named = ({ id, kind, holder, event, href }: NamedLink): NamedLink => ({ id, kind, holder, event, href })

/** Ends all of a person's addresses and sends them a new one, for whoever may issue one of their links. Refusal: no_such_person. */
export const replaceAllLinks = (actor: Actor, { personId }: z.output<typeof replaceAllInput>, now: Date) =>
  inTransaction<Outcome<EndedLinks>>(async (tx) => {
    if ((await helpedHolder(tx, actor, personId))?.kind !== "person") return refuse({ code: "no_such_person" })
    await takeTurn(tx)
    return accept(await endAllOf(tx, [personId], { actor, renew: true, now }))
  })

/**
 * Revokes links, or replaces them and tells their holders. A person's standing link takes all their addresses with it, and so does a
 * personal link that is replaced. Refusals: not_allowed, no_such_link.
 */
export const endLinks = (actor: Actor, { linkIds, renew }: z.output<typeof endLinksInput>, now: Date) =>
  inTransaction<Outcome<EndedLinks>>(async (tx) => {
    if (!mayOpenDirectory(actor)) return refuse({ code: "not_allowed" })
    await takeTurn(tx)
    const ids = [...new Set(linkIds)]
    const links = await linksFor(tx, { actor, now, ids })
    if (links.length < ids.length) return refuse({ code: "no_such_link" })
    const whole = links.filter(({ kind }) => kind === "standing" || (renew && kind === "personal"))
    const personIds = [...new Set(whole.map(({ personId }) => personId).filter((id) => id !== undefined))]
    const others = links.filter(({ personId }) => !personIds.includes(personId ?? ""))
    const ofPersons = await endAllOf(tx, personIds, { actor, renew, now })
    const { count, byHand } = await end(tx, others, { actor, renew, now })
    return accept({ ...ofPersons, count: ofPersons.count + count, byHand: byHand.map(named) })
  })

/** Those of the account's own person are revoked, because their successors would be sent to whoever has left. */
async function replaceLinksKnownBy(tx: Tx, actor: Actor, user: User, now: Date): Promise<EndedLinks> {
  await takeTurn(tx)
  const links = await linksFor(tx, { actor: THE_PROGRAM, now, ids: await idsKnownBy(tx, user.id) })
  const isOwn = ({ personId }: LiveLink): boolean => personId === user.personId
  await end(tx, links.filter(isOwn), { actor, renew: false, now })
  const others = links.filter((link) => !isOwn(link))
  const { unreached, byHand } = await end(tx, others, { actor, renew: true, now })
  await tx.knownLink.deleteMany({ where: { userId: user.id } })
  return { count: links.length, unreached, byHand: byHand.map((link) => namedFor(actor, link)), reprint: [] }
}

/** Replaces every link whose address a disabled account knows. Refusals: not_allowed, no_such_account. */
export const replaceKnownLinks = (actor: Actor, { userId }: z.output<typeof oneAccountInput>, now: Date) =>
  manageAccounts<Outcome<EndedLinks>>(actor, async (tx) => {
    const user = await tx.user.findFirst({ where: { id: userId, disabledAt: { not: null } } })
    return user ? accept(await replaceLinksKnownBy(tx, actor, user, now)) : refuse({ code: "no_such_account" })
  })

/** `setDisabled`, which also replaces the links that the account knows unless they are to be kept. Null if they were not replaced. */
export async function setDisabledWithLinks(
  actor: Actor,
  { userId, disabled, replacesLinks }: z.output<typeof disableInput>,
  now: Date,
): Promise<Outcome<EndedLinks | null>> {
  let ended: EndedLinks | null = null
  const outcome = await setDisabled(actor, userId, disabled, async (tx, user) => {
    if (disabled && replacesLinks) ended = await replaceLinksKnownBy(tx, actor, user, now)
  })
  return outcome.ok ? accept(ended) : outcome
}
