import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { areaLeadsOf, taskRecords } from "@/lib/session/tasks/queries/tasks"
import { applyKeyTasks, assignOwner, saveAreaLeads } from "@/lib/session/tasks/store/plan"
import type { OwnersInput } from "../schema"

/**
 * Names who answers for these areas, and gives them the areas' key tasks: those that are missing are created, and those of
 * whoever answered for the area before pass on. A task that was given to somebody else keeps its owner. `titles`: of the
 * key tasks by kind. Refusals: nobody_picked, and those of saveAreaLeads.
 */
export async function nameOwners(
  actor: Actor,
  { eventId, owners }: OwnersInput,
  titles: Record<string, string>,
): Promise<Outcome<null>> {
  if (owners.length === 0) return refuse({ code: "nobody_picked" })
  const before = await areaLeadsOf(eventId)
  const leadOf = (area: string) => before.find((lead) => lead.area === area)
  const named = owners.map(({ area, ownerId }) => {
    const { backupId = null, leaderId = null } = leadOf(area) ?? {}
    return { area, ownerId, leaderId, backupId: backupId === ownerId ? null : backupId }
  })
  const others = before.filter(({ area }) => !owners.some((owner) => owner.area === area))
  const saved = await saveAreaLeads(actor, { eventId, leads: [...others, ...named] })
  if (!saved.ok) return saved
  const tasks = (await taskRecords(eventId)).filter(({ kind, status }) => kind !== "OTHER" && status !== "DONE")
  for (const { area, ownerId } of owners) {
    const former = leadOf(area)?.ownerId
    const taskIds = tasks.filter((task) => task.area === area && task.ownerId === former).map(({ id }) => id)
    if (former === ownerId || taskIds.length === 0) continue
    const passed = await assignOwner(actor, { eventId, taskIds, ownerId })
    if (!passed.ok) return passed
  }
  const added = await applyKeyTasks(actor, { eventId, titles })
  return added.ok ? accept(null) : added
}
