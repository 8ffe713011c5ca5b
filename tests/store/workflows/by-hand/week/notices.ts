// The week's only access to the product's notices.

import { drainOutbox } from "@/lib/core/notices/store/drain"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { personText } from "@/lib/workflows/by-hand/rules/texts"
import { type HandLine, type Matter, tickInput } from "@/lib/workflows/by-hand/schema"
import { ownTextOf } from "@/lib/workflows/by-hand/store/own-text"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { remindOfShifts, remindOfTasks } from "@/tests/support/reminders"
import { accepted } from "../../publishing/flow"
import { CARETAKER, type Message, PEOPLE, READERS } from "./cast"
import type { Office } from "./office"

/** A text on the clerk's screen. `target`: what its buttons send, also after the screen has become stale. */
export type Waiting = Message & { readonly target: { readonly round: string; readonly participationId?: string } }

const namesOf = (lines: readonly { name: string }[]): string[] =>
  READERS.filter((name) => lines.some((line) => line.name === name))

/** The caretaker hears news for staff at once. Otherwise the staff's group would read sentences that only he needs. */
async function loadMatters({ admin }: Office): Promise<readonly Matter[]> {
  const { matters } = await untoldFor(admin, clock.now())
  const isOwn = ({ name, kind }: HandLine): boolean => name === CARETAKER && kind === "staff"
  const own = matters.flatMap(({ round, open }) =>
    open.filter(isOwn).map(({ participationId }) => tickInput.parse({ round, participationId, how: "direct" })),
  )
  for (const input of own) accepted(await tickLines(admin, input, clock.now()))
  return own.length > 0 ? (await untoldFor(admin, clock.now())).matters : matters
}

/** Reads 待通知 without copying anything. The order does not depend on ids, so that a replay picks the same texts. */
export async function loadWaiting(office: Office): Promise<Waiting[]> {
  const waiting: Waiting[] = []
  for (const matter of await loadMatters(office)) {
    const { round, open } = matter
    const group = await groupTextOf(matter)
    if (group) {
      const covers = namesOf(group.covers)
      waiting.push({ way: "group", text: group.text, readers: namesOf(open), covers, target: { round } })
    }
    for (const line of open) {
      const text = personText(line, null, wordsFor("zh-CN", "byHand"))
      const target = { round, participationId: line.participationId }
      waiting.push({ way: "private", text, readers: namesOf([line]), target })
    }
  }
  return waiting.filter(({ readers }) => readers.length > 0).sort((a, b) => (a.text < b.text ? -1 : 1))
}

/** 复制 of a private text. */
export async function copyText({ admin }: Office, line: Waiting): Promise<Waiting> {
  const input = line.target as Required<Waiting["target"]>
  return { ...line, text: accepted(await ownTextOf(admin, input, clock.now())) }
}

/** 已告知 or 已发到群. False if the line has gone. */
export async function tick({ admin }: Office, { way, target }: Waiting): Promise<boolean> {
  const input = tickInput.parse({ ...target, how: way === "group" ? "group" : "direct" })
  const outcome = await tickLines(admin, input, clock.now())
  if (!outcome.ok && ["line_gone", "no_such_notice"].includes(outcome.refusal.code)) return false
  accepted(outcome)
  return true
}

/** The background jobs that write notices. They run after every step. */
export async function runJobs(): Promise<void> {
  await remindOfTasks(clock.now())
  await remindOfShifts(clock.now())
}

/** Sends all mail that waits, and returns it in the order of sending. */
export async function sendMail(): Promise<Message[]> {
  const mails: Message[] = []
  await db().outboxMessage.updateMany({ where: { nextTryAt: { gt: clock.now() } }, data: { nextTryAt: clock.now() } })
  await rewordOutbox(clock.now())
  await drainOutbox(() => clock.now(), {
    async send({ to, subject, text }) {
      mails.push({ way: "mail", text: `${subject}\n${text}`, readers: [PEOPLE[Number(/\d+/.exec(to)[0])]] })
      return { sent: true }
    },
  })
  return mails
}
