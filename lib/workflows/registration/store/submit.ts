import { createHmac, randomBytes } from "node:crypto"
import { subHours, subMinutes } from "date-fns"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { writeAudit } from "@/lib/core/audit/store"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { checkAnswers } from "@/lib/core/guest-list/rules/answers"
import { findReplyFault, wantedBy } from "@/lib/core/guest-list/rules/own"
import { inQueuedTransaction } from "@/lib/core/guest-list/store/queue"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { cleanValues } from "@/lib/core/people/rules/clean"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"
import { expiryBefore } from "../queries/entries"
import { loadMailedAddress, loadStrangersForm, openRegistrationLink } from "../queries/open"
import { REGISTRATION_LIMITS as LIMITS, type RegistrationInput, type RegistrationState } from "../schema"
import { mailRegistrant } from "./mail"

/** The same form within so many minutes is a double click. */
const REPEAT_MINUTES = 5

const hashed = (text: string): string =>
  createHmac("sha256", derivedKey("registration")).update(text.toLowerCase()).digest("base64url")

async function isFlooded(tx: Tx, eventId: string, senderHash: string, now: Date): Promise<boolean> {
  const undecided = [{ state: "PENDING" }, { state: "UNCONFIRMED", createdAt: { gt: expiryBefore(now) } }]
  return (
    (await tx.registration.count({ where: { senderHash, createdAt: { gt: subHours(now, 1) } } })) >= LIMITS.perSender ||
    (await tx.registration.count({ where: { eventId, OR: undecided } })) >= LIMITS.undecided ||
    (await tx.participation.count({ where: { eventId, ...ON_LIST } })) >= LIMITS.listed
  )
}

/** `sender`: the IP address. */
type Visit = { readonly key: string; readonly sender: string; readonly language: Locale }

/**
 * Takes a form from the public link, and mails the link that confirms it. It reads no person's record, so the answer is the same for
 * every address. Without mail the entry goes to the organiser.
 */
export const submitRegistration = (
  { key, sender, language }: Visit,
  input: RegistrationInput,
  now: Date,
): Promise<Outcome<null>> =>
  inQueuedTransaction("registration", async (tx): Promise<Outcome<null>> => {
    const { event } = (await openRegistrationLink(tx, key)) ?? {}
    const form = event && (await loadStrangersForm(tx, event, now))
    if (!event || !form?.isOpen) return refuse({ code: "registration_closed" })
    const base = await loadMailedAddress(tx)
    // A confirmed address says nothing about a phone number, to which messages would go.
    const cleaned = cleanValues({ ...input, phone: base ? "" : input.phone })
    if (!cleaned.ok) return cleaned
    const { name, unit, email, phone, reply } = cleaned.value
    if (email + phone === "") return refuse({ code: base ? "email_missing" : "contact_missing" })
    const wanted = wantedBy(reply, form)
    const questions = await loadQuestions(tx, event.id)
    const given = [wanted, ...(wanted.guests ?? [])].map(({ answers = {} }) => checkAnswers(answers, questions))
    const fault = findReplyFault(reply, form) ?? given.find(Boolean)
    if (fault) return refuse(fault)

    // One lock for all events, because two of the limits count across them.
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('registration'))`
    const addressHash = hashed(email || phone)
    const senderHash = hashed(sender)
    if (await isFlooded(tx, event.id, senderHash, now)) return refuse({ code: "too_many_registrations" })
    const entry = { eventId: event.id, name, unit, email, phone, addressHash }
    const repeats = await tx.registration.count({
      where: { ...entry, reply: { equals: reply }, createdAt: { gt: subMinutes(now, REPEAT_MINUTES) } },
    })
    const mails = base
      ? await tx.registration.count({ where: { addressHash, createdAt: { gt: subHours(now, 24) } } })
      : 0
    // A refusal would reveal that the address has registered.
    if (repeats > 0 || mails >= LIMITS.perAddress) return accept(null)

    const token = randomBytes(32).toString("base64url")
    const state: RegistrationState = base ? "UNCONFIRMED" : "PENDING"
    const row = await tx.registration.create({
      data: { ...entry, reply, state, language, senderHash, tokenHash: base && linkTokenHash(token), createdAt: now },
    })
    if (base) await mailRegistrant({ tx, event, now }, row, { topic: "confirm", address: `${base}/r/${key}/${token}` })
    const subject = { kind: "event", id: event.id, title: event.shortTitle }
    await writeAudit(tx, THE_PROGRAM, { eventId: event.id, action: "registration.receive", subject })
    return accept(null)
  })
