import type { z } from "zod"
import { makeMissingLinks } from "@/lib/core/accounts/store/link-rows"
import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { markAsReply } from "@/lib/core/events/store/draft"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { wantedBy } from "@/lib/core/guest-list/rules/own"
import { ownReplyInput } from "@/lib/core/guest-list/schema"
import { countFreePlaces } from "@/lib/core/guest-list/store/event-limit"
import { addNewcomer } from "@/lib/core/guest-list/store/newcomer"
import { openGuestList } from "@/lib/core/guest-list/store/open"
import { inQueuedTransaction } from "@/lib/core/guest-list/store/queue"
import type { Registration } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { findByToken, findListed } from "../queries/entries"
import { loadStrangersForm, openRegistrationLink } from "../queries/open"
import type { decideRegistrationsInput } from "../schema"
import { mailRegistrant } from "./mail"
import { tellRegistered } from "./tell"

/** What has become of a confirmed entry. `choiceWaits`: it comes, and waits for a place in a choice. `listed`: its address was on the list before. `done`: it was confirmed earlier. */
type Confirmation = "coming" | "choiceWaits" | "waiting" | "listed" | "pending" | "done"

/** The row stays for the rate limits and for a second visit to its link. */
const finish = (tx: Tx, id: string): Promise<unknown> =>
  tx.registration.update({
    where: { id },
    data: { state: "DONE", name: "", unit: "", email: "", phone: "", reply: {} },
  })

/** Puts an entry on the list, or on its waiting list. Its answers are read against the form as it is now. */
async function admit(writing: Writing, entry: Registration): Promise<Outcome<Confirmation>> {
  const { tx, event, now } = writing
  const reply = ownReplyInput.parse(entry.reply)
  const fits = reply.guests.length < (await countFreePlaces(tx, event.id))
  const wanted = wantedBy(reply, await loadStrangersForm(tx, event, now))
  const needs = { diet: reply.diet, accessNeeds: reply.accessNeeds }
  const added = await addNewcomer(
    writing,
    { ...entry, ...needs },
    { ...wanted, reply: fits ? "COMING" : "WAITING" },
    "PERSON",
  )
  if (!added.ok) return added
  await makeMissingLinks(tx, event.id, [added.value])
  await tx.personalLink.updateMany({ where: { participationId: added.value }, data: { language: entry.language } })
  const what = fits ? "coming" : "waiting"
  await tellRegistered(writing, entry.id, added.value, what)
  await finish(tx, entry.id)
  const party = fits ? await loadAttendees(tx, event.id, [added.value]) : []
  return accept(party.some(({ answers }) => answers.some(({ isWaiting }) => isWaiting)) ? "choiceWaits" : what)
}

/** Takes the token of a confirmation mail. If its address is on the list, that record stays as it is, and its holder gets their link. */
export const confirmRegistration = (
  actor: Actor,
  { key, token }: { readonly key: string; readonly token: string },
  now: Date,
): Promise<Outcome<Confirmation>> =>
  inQueuedTransaction(key, async (tx): Promise<Outcome<Confirmation>> => {
    const link = await openRegistrationLink(tx, key)
    if (!link || dayOf(now, link.event.zone) > link.event.endsOn) return refuse({ code: "registration_closed" })
    const { id: eventId, shortTitle } = link.event
    await tx.$queryRaw`SELECT 1 FROM "Event" WHERE id = ${eventId} FOR NO KEY UPDATE`
    const entry = await findByToken(tx, eventId, token, now)
    if (!entry) return refuse({ code: "registration_expired" })
    if (entry.state !== "UNCONFIRMED") return accept(entry.state === "PENDING" ? "pending" : "done")
    const subject = { kind: "event", id: eventId, title: shortTitle }
    await writeAudit(tx, actor, { eventId, action: "registration.confirm", subject })
    const listedId = await findListed(tx, eventId, entry)
    if (listedId) {
      await tellRegistered({ tx, actor, event: link.event, now }, entry.id, listedId, "listed")
      await finish(tx, entry.id)
      return accept("listed")
    }
    if (link.needsApproval) {
      await tx.registration.update({ where: { id: entry.id }, data: { state: "PENDING" } })
      return accept("pending")
    }
    markAsReply(tx)
    const opened = await openGuestList(tx, actor, eventId, now)
    return opened.ok ? admit(opened.value, entry) : opened
  })

/** Approves or declines entries, in the order in which they came. A declined one is deleted, and told so at a confirmed address. */
export const decideRegistrations = (
  actor: Actor,
  { eventId, ids, isApproved }: z.output<typeof decideRegistrationsInput>,
  now: Date,
): Promise<Outcome<null>> =>
  inTransaction(async (tx): Promise<Outcome<null>> => {
    const opened = await openGuestList(tx, actor, eventId, now)
    if (!opened.ok) return opened
    const writing = opened.value
    const where = { eventId, state: "PENDING", id: { in: ids } }
    const entries = await tx.registration.findMany({ where, orderBy: [{ createdAt: "asc" }, { id: "asc" }] })
    if (entries.length < new Set(ids).size) return refuse({ code: "no_such_registration" })
    for (const entry of entries) {
      const isListed = (await findListed(tx, eventId, entry)) !== null
      if (isApproved && isListed) return refuse({ code: "address_listed", name: entry.name })
      const admitted = isApproved ? await admit(writing, entry) : null
      if (admitted?.ok === false) return admitted
      if (!isApproved && !isListed && entry.tokenHash) await mailRegistrant(writing, entry, { topic: "declined" })
    }
    await tx.registration.deleteMany({ where })
    await writeAudit(tx, actor, {
      eventId,
      action: isApproved ? "registration.approve" : "registration.decline",
      subject: { kind: "event", id: eventId, title: writing.event.shortTitle },
      after: { people: entries.length },
    })
    return accept(null)
  })
