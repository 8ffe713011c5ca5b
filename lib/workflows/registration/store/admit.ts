import type { z } from "zod"
import { makeMissingLinks } from "@/lib/core/accounts/store/link-rows"
import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { datesText } from "@/lib/core/events/rules/days"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { nameGiven } from "@/lib/core/guest-list/rules/guests"
import { wantedBy } from "@/lib/core/guest-list/rules/own"
import { replyLines } from "@/lib/core/guest-list/rules/words"
import { ownReplyInput } from "@/lib/core/guest-list/schema"
import { countFreePlaces } from "@/lib/core/guest-list/store/event-limit"
import { addNewcomer } from "@/lib/core/guest-list/store/newcomer"
import { openGuestList } from "@/lib/core/guest-list/store/open"
import { inQueuedTransaction } from "@/lib/core/guest-list/store/queue"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { Registration } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { withNewcomers } from "@/lib/session/itineraries/queries/newcomers"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { loadScheduleWords } from "@/lib/workflows/publishing/queries/schedule-words"
import { findByToken, findListed } from "../queries/entries"
import { loadStrangersForm, openRegistrationLink } from "../queries/open"
import type { decideRegistrationsInput } from "../schema"
import { mailRegistrant } from "./mail"

/** What has become of a confirmed entry. `choiceWaits`: it comes, and waits for a place in a choice. `listed`: its address was on the list before. `done`: it was confirmed earlier. */
type Confirmation = "coming" | "choiceWaits" | "waiting" | "listed" | "pending" | "done"

/** The row stays for the rate limits and for a second visit to its link. */
const finish = (tx: Tx, id: string): Promise<unknown> =>
  tx.registration.update({
    where: { id },
    data: { state: "DONE", name: "", unit: "", email: "", phone: "", reply: {} },
  })

/** Sends somebody on the list their personal link. */
async function tell(
  writing: Writing,
  entry: Registration,
  id: string,
  what: "coming" | "waiting" | "listed",
): Promise<void> {
  const { tx, event, now } = writing
  const party = what === "coming" ? await loadAttendees(tx, event.id, [id]) : []
  const own = party.find((person) => person.id === id)
  const guests = party
    .filter(({ guestOfId, reply }) => guestOfId && reply === "COMING")
    .map((guest) => nameGiven(guest) || "+1")
  const questions = own ? await loadQuestions(tx, event.id) : []
  const days = eventDays(event).map(({ iso }) => iso)
  const published = own && (await latestPublished(tx, event.id))
  const plan = published && (await withNewcomers(tx, event, published.snapshot, [id]))
  const scheduleOf = plan && (await loadScheduleWords({ tx, event, plan, now }, [id]))
  // Their first notice then names what has changed since this schedule.
  if (published)
    await tx.personalLink.updateMany({ where: { participationId: id }, data: { seenVersion: published.number } })
  await tellPeople(
    tx,
    event,
    {
      key: `registration:${entry.id}`,
      to: [id],
      words(locale) {
        const t = wordsFor(locale, "registration")
        const lines = [
          t(`told.${what}.text`, { title: event.title, dates: datesText(event, locale) }),
          ...(own ? replyLines(own, questions, days, { t: wordsFor(locale, "guestList"), locale }) : []),
          ...(guests.length > 0 ? [t("told.guests", { names: listed(guests, locale) })] : []),
        ]
        const mail = scheduleOf
          ? () => ({ ...scheduleOf(id, locale).mail(), body: lines[0], lines: lines.slice(1) })
          : undefined
        return {
          title: t(`told.${what}.title`),
          body: "",
          lines,
          mail,
          short: { kind: "notice", gist: lines.join(" ") },
        }
      },
    },
    now,
  )
}

/** Puts an entry on the list, or on its waiting list. Its answers are read against the form as it is now. */
async function admit(writing: Writing, entry: Registration): Promise<Outcome<Confirmation>> {
  const { tx, event, now } = writing
  const reply = ownReplyInput.parse(entry.reply)
  const fits = reply.guests.length < (await countFreePlaces(tx, event.id))
  const wanted = wantedBy(reply, await loadStrangersForm(tx, event, now))
  const needs = { diet: reply.diet, accessNeeds: reply.accessNeeds }
  const added = await addNewcomer(writing, { ...entry, ...needs }, { ...wanted, reply: fits ? "COMING" : "WAITING" })
  if (!added.ok) return added
  await makeMissingLinks(tx, event.id, [added.value])
  await tx.personalLink.updateMany({ where: { participationId: added.value }, data: { language: entry.language } })
  const what = fits ? "coming" : "waiting"
  await tell(writing, entry, added.value, what)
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
      await tell({ tx, actor, event: link.event, now }, entry, listedId, "listed")
      await finish(tx, entry.id)
      return accept("listed")
    }
    if (link.needsApproval) {
      await tx.registration.update({ where: { id: entry.id }, data: { state: "PENDING" } })
      return accept("pending")
    }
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
