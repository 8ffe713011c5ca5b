import type { EventHead } from "@/lib/core/events/schema"
import type { Tx } from "@/lib/platform/db"
import { enqueue, type OutgoingMail } from "./outbox"
import { tellPeople } from "./tell-people"
import { tellPersons } from "./tell-persons"
import { type WaitingReminder, withdrawWaiting } from "./withdraw"

export type Telling = Parameters<typeof tellPeople>[2]

export type DueMessages = {
  /** Waiting messages that are no longer true. */
  readonly outdated?: readonly WaitingReminder[]
  /** Records that these messages were sent, so that they are not due again. */
  readonly mark?: () => Promise<unknown>
  readonly toPeople?: readonly (Telling & { readonly event: EventHead })[]
  readonly toPersons?: readonly Parameters<typeof tellPersons>[1][]
  readonly toUsers?: readonly OutgoingMail[]
}

/** Withdraws, marks and queues in the caller's transaction. Returns the number of new messages to people of events. */
export async function sendDue(tx: Tx, due: DueMessages, now: Date): Promise<number> {
  await withdrawWaiting(tx, due.outdated ?? [])
  await due.mark?.()
  let mails = 0
  for (const telling of due.toPeople ?? []) mails += (await tellPeople(tx, telling.event, telling, now)).mails
  for (const message of due.toPersons ?? []) await tellPersons(tx, message, now)
  await enqueue(tx, due.toUsers ?? [], now)
  return mails
}
