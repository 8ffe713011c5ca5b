import ICAL from "ical.js"
import { vi } from "vitest"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { answerFields } from "@/lib/core/presence/schema"
import { lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import type { MailTransport } from "@/lib/platform/channels/sender"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { writeInvitation } from "@/lib/platform/ics"
import { editPlanAs } from "@/lib/workflows/editing/store/edit-plan"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { accepted } from "./flow"

export type Entry = { uid: string; sequence: number; cancelled: boolean; text: string }

export const entriesIn = (ics: string): Entry[] =>
  ICAL.Component.fromString(ics)
    .getAllSubcomponents("vevent")
    .map((component) => {
      const { uid, sequence, description } = new ICAL.Event(component)
      const cancelled = component.getFirstPropertyValue("status") === "CANCELLED"
      return { uid, sequence, cancelled, text: description ?? "" }
    })

/** Somebody's mail program. Its calendar takes an entry only if that has a higher sequence than the one it has. */
export function inboxOf(name: string) {
  const address = `${name}@example.org`.toLowerCase()
  const entries = new Map<string, Entry>()
  return {
    /** Sends what is due at `now`, and returns the texts of this person's mails. */
    async receive(now: Date): Promise<string[]> {
      const texts: string[] = []
      const send: MailTransport["send"] = async ({ to, text, calendar, files = [] }) => {
        if (!JSON.stringify(to).toLowerCase().includes(address)) return { sent: true }
        texts.push(text)
        const attached = files
          .filter(({ filename }) => filename === "calendar.ics")
          .map(({ content }) => String(content))
        for (const entry of [...attached, ...(calendar ? [writeInvitation(calendar).content] : [])].flatMap(entriesIn))
          if (entry.sequence > (entries.get(entry.uid)?.sequence ?? -1)) entries.set(entry.uid, entry)
        return { sent: true }
      }
      await rewordOutbox(now)
      await drainOutbox(() => now, { send, close: vi.fn() })
      return texts
    },
    /** The descriptions of the entries that stand. */
    calendar: (): string =>
      [...entries.values()]
        .filter(({ cancelled }) => !cancelled)
        .map(({ text }) => text)
        .join("\n"),
  }
}

/** Somebody gives one answer to all events that they are on the list of. */
export async function answerAll(name: string, answer: "ATTEND" | "LEAVE"): Promise<void> {
  const places = await db().participation.findMany({ where: { person: { name } }, orderBy: { id: "asc" } })
  const actors = places.map(({ id, eventId }) => ({ kind: "delegate", eventId, participationId: id, name }) as const)
  const about = { meetingId: null, from: null, to: null, noticeId: null }
  const input = { about, fields: answerFields.parse({ answer, reason: "Travelling" }), seenVersion: null }
  const write = () =>
    inTransaction(async (tx) => {
      for (const actor of actors) {
        const person = await lockPresence(tx, actor.eventId, actor.participationId)
        accepted(await sayPresence(tx, actor, person, input, clock.now()))
      }
      return { ok: true, value: null }
    })
  accepted(await editPlanAs(actors[0], write))
}
