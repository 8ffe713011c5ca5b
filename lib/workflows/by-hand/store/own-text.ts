import type { z } from "zod"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { recordHandOutOnce } from "@/lib/core/audit/store"
import { standingAddresses } from "@/lib/core/directory/store/standing-addresses"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { HandMessage } from "@/lib/core/notices/schema/by-hand"
import { markCopied } from "@/lib/core/notices/store/heard"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { contactFor } from "@/lib/workflows/links/queries/contact"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { loadFirstNotices } from "../queries/lines"
import { matterFor } from "../queries/list"
import { personText } from "../rules/texts"
import type { HandLine, lineInput, Matter } from "../schema"

/** The person's home if the actor may know its address, else their page in this event, else none. */
async function pathFor(
  actor: Actor,
  { personId, eventId, participationId }: HandLine,
  now: Date,
): Promise<string | null> {
  const home = (await transaction((tx) => standingAddresses(tx, [participationId], now))).get(participationId)
  if (home && (await standingLinksFor(actor, { personId })).some(({ path }) => path === home)) return home
  const issued = await linkTokensFor(actor, eventId, [participationId])
  return issued.ok ? (issued.value[0]?.path ?? null) : null
}

/** A message outside any event has no contact of its own, and names that of the office. */
async function signatureOf({ eventId, participationId, personId, words }: HandLine): Promise<string[]> {
  const found = eventId === OFFICE_ID && words.signature.length < 2 ? await contactFor(participationId, personId) : null
  if (!found) return words.signature
  const contact = `${found.name} ${found.phone}`.trim()
  return [...new Set([wordsFor(officeLocale(), "notices")("meeting.contact", { contact }), ...words.signature])]
}

/** A unit that was told in a group still needs its link to give a name. */
async function invitationAgain(message: HandMessage | undefined, now: Date): Promise<HandLine | undefined> {
  return message?.awaitsName ? (await loadFirstNotices(db(), [message], now))[0] : undefined
}

/** The private message for one line. Its address counts as shown to the actor. Refusals: no_such_notice, line_gone. */
export async function ownTextOf(
  actor: Actor,
  { round, participationId }: z.output<typeof lineInput>,
  now: Date,
): Promise<Outcome<string>> {
  const matter = await matterFor(actor, round, now)
  if (!matter) return refuse({ code: "no_such_notice" })
  const isAsked = (message: HandMessage): boolean => message.participationId === participationId
  const line = matter.open.find(isAsked) ?? (await invitationAgain(matter.rest.find(isAsked), now))
  if (!line) return refuse({ code: "line_gone" })
  await markCopied(db(), [[participationId, line.heard]], "own")
  const address = await loadLinkAddress()
  const path = address && (await pathFor(actor, line, now))
  const own = { ...line, words: { ...line.words, signature: await signatureOf(line) } }
  return accept(personText(own, path && `${address}${path}`, wordsFor(officeLocale(), "byHand")))
}

/** Records that the actor is shown the numbers of these people, once an hour. */
export async function noteNumbersShown(
  actor: Actor,
  matter: Matter,
  lines: readonly HandLine[],
  now: Date,
): Promise<void> {
  const { eventId, round, title } = matter
  const people = lines.filter(({ phone }) => phone !== "").map(({ participationId }) => participationId)
  const subject = { kind: "notice", id: round, title }
  if (people.length > 0)
    await recordHandOutOnce(actor, { eventId, action: "people.reveal", subject, people, version: null }, now)
}
