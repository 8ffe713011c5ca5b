import { chmodSync, mkdtempSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import type { UserActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"
import { startEmbedded } from "@/lib/platform/postgres/embedded"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { publishUnchecked } from "@/tests/support/large-event"
import { largeEvent } from "../support/large-event"
import { makeUser } from "../support/sample-event"
import { endLater } from "./end-later"

/** The evening before the first day. */
export const NOW = new Date("2027-01-11T14:00:00Z")
/** Fifth in the order of the rostrum. */
const WHO = "deputy-4"

export function done<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
  return outcome.value
}

export type Stage = { actor: UserActor; checker: UserActor; eventId: string; who: string }

export async function stage(): Promise<{ large: Stage; small: Stage }> {
  const data = mkdtempSync(path.join(tmpdir(), "huiwu-bench-"))
  chmodSync(data, 0o711)
  const server = await startEmbedded(data)
  endLater(data, server.place)
  await migrate(server.url)
  process.env.DATABASE_URL = server.url
  const actor = await makeUser("organiser", "ORGANISER")
  const checker = await makeUser("checker", "CHECKER")
  return { large: await stageSession(actor, checker, 3000), small: await stageSession(actor, checker, 300) }
}

/** A published session of 120 meetings, three of them with seats and printed papers. */
async function stageSession(actor: UserActor, checker: UserActor, people: number): Promise<Stage> {
  const tag = `${people}-`
  const { eventId, plenaries } = await largeEvent(actor, { people, seated: 3, tag })
  await db().eventMember.create({ data: { eventId, userId: checker.id } })
  await publishUnchecked(actor, eventId, NOW)
  // A change prints again only what was printed before.
  for (const meeting of plenaries)
    for (const paper of [{ kind: "name-cards", part: "stage" }, { kind: "seat-chart" }, { kind: "sign-in" }])
      done(
        await printDocument(actor, eventId, documentInput.parse({ ...paper, meeting }), { now: NOW, locale: "zh-CN" }),
      )
  return { actor, checker, eventId, who: `${tag}${WHO}` }
}

export const took = async <T>(work: () => Promise<T>): Promise<{ ms: number; value: T }> => {
  const from = performance.now()
  const value = await work()
  return { ms: performance.now() - from, value }
}
