import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { wordsFor } from "@/lib/platform/messages"
import { madePapers } from "@/lib/session/documents/queries/made"
import { fingerprintReport } from "@/lib/session/documents/rules/report"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { rotaPrintName, rotaTables, wallBlocks } from "../rules/papers"
import { loadRota } from "./rota"

/** Whether the rota would now be printed otherwise than the last time. False without shifts, and for those who may not read it. */
export async function isPrintedRotaOutdated(actor: Actor, eventId: string): Promise<boolean> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadTasks(actor)) return false
  const name = rotaPrintName(eventId)
  const printed = (await madePapers(name)).get(name)
  if (!printed) return false
  const { event } = access
  const { locale, sameAs } = printed
  const { shifts, nameOf } = await loadRota(event)
  const words = { t: wordsFor(locale, "shiftPapers"), locale, zone: event.zone, nameOf }
  const tables = rotaTables(
    shifts.filter(({ cancelled }) => !cancelled),
    words,
  )
  return tables.length > 0 && fingerprintReport({ subtitle: event.title, blocks: wallBlocks(tables) }) !== sameAs
}
