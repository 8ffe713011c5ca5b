import { roomsKey } from "@/lib/core/meetings/rules/rooms"
import { db } from "@/lib/platform/db"
import type { Change } from "../schema"
import { publishedPlan } from "./versions"

/**
 * Leaves out the changes of place between two versions that are only a new name of the same room. Stored schedules have names,
 * and the plans have the ids. Callers check permissions.
 */
export async function withoutRenamedRooms(
  changes: readonly Change[],
  eventId: string,
  versions: readonly [before: number, after: number],
): Promise<readonly Change[]> {
  if (!changes.some(({ code }) => code === "room_changed")) return changes
  const plans = await Promise.all(versions.map((number) => publishedPlan(db(), eventId, number)))
  return changes.filter((change) => {
    if (change.code !== "room_changed" || change.remote || change.wasRemote) return true
    const [was, is] = plans.map((plan) => plan?.meetings.find(({ id }) => id === change.meetingId))
    return !was || !is || roomsKey(was) !== roomsKey(is)
  })
}
