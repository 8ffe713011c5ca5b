import { delegateLanguages } from "@/lib/accounts/store/language"
import type { EventHead } from "@/lib/events/schema"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { listedPeople } from "@/lib/people/queries/participants"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { MailAsk } from "../rules/compose"
import { composeMail } from "../rules/compose"
import type { OutgoingMail } from "./outbox"
import { enqueue } from "./outbox"
import { withOwnPages } from "./own-page"

type Telling = {
  /** Names the occasion, its noun first ("duty:…"). Nobody gets two mails for one key. */
  readonly key: string
  /** Participation ids. */
  readonly to: readonly (string | null | undefined)[]
  readonly words: (locale: Locale, id: string) => Pick<MailAsk, "title" | "body" | "lines">
}

/**
 * Puts a mail to each of these people into the outbox, in their language and with their own page. Returns the number of new
 * mails, and the names of those who have no address and must be called.
 */
export async function tellPeople(
  tx: Tx,
  event: EventHead,
  { key, to, words }: Telling,
  now: Date,
): Promise<{ mails: number; toCall: string[] }> {
  const people = await listedPeople(event.id, tx, [...new Set(to.flatMap((id) => id ?? []))])
  const reached = people.filter(({ email }) => email !== "")
  const toCall = people.filter(({ email }) => email === "").map(({ name }) => name)
  if (reached.length === 0) return { mails: 0, toCall }
  const pages = await withOwnPages(
    tx,
    THE_PROGRAM,
    event.id,
    reached.map(({ id }) => id),
  )
  const languageOfPerson = await delegateLanguages(tx, event.id)
  const mails = reached.map(({ id, name, email }): OutgoingMail => {
    const locale = languageOfPerson(id)
    const ask = {
      ...words(locale, id),
      eventId: event.id,
      eventTitle: event.shortTitle,
      to: email,
      name,
      pageOf: pages.has(id) ? id : null,
      answerBy: null,
      wantsAnswer: false,
    }
    return {
      kind: key.split(":")[0] ?? "",
      dedupeKey: `${key}:${id}`,
      payload: composeMail(ask, wordsFor(locale, "notices")),
    }
  })
  return { mails: await enqueue(tx, mails, now), toCall }
}
