import { toMinutes } from "@/lib/kernel/interval"
import { instantOf } from "@/lib/kernel/zoned"
import type { ConflictPlan, Finding } from "@/lib/schedule/conflicts/schema"
import type { ArrangeWishes } from "../../schema/wishes"
import { freeToMove, hitBy, inConflict, type Loss, planWithout } from "./candidates"

/** What to arrange: meetings in conflict, those in a lost room, all, or selected ones. */
export const ARRANGE_WHAT = ["repair", "lost", "all", "chosen"] as const
export type ArrangeWhat = (typeof ARRANGE_WHAT)[number]

/** The values of the page's form. `loss`: days and clock times in the event's zone. */
export type ArrangeForm = Omit<ArrangeWishes, "movable"> & {
  what: ArrangeWhat
  chosen: readonly string[]
  loss: { roomId: string; day: string; from: string; to: string }
  /** Other meetings may move as well. */
  others: boolean
}

/** What is usual for each: only a new arrangement of everything changes more than it must. */
export const usualFor = (what: ArrangeWhat): Pick<ArrangeForm, "keep" | "others"> => ({
  keep: what === "all" ? "normal" : "much",
  others: what === "lost",
})

export type Asked = {
  /** Includes the lost room. */
  plan: ConflictPlan
  wishes: ArrangeWishes
  loss: Loss | null
  /** The meetings to arrange. Others only make room. */
  concerned: readonly string[]
}

/** The period of the lost room in minutes; null without a room, or when the period ends before it begins. */
export function lossOf({ loss }: ArrangeForm, zone: string, title: string): Loss | null {
  const from = instantOf(loss.day, loss.from, zone)
  const to = instantOf(loss.day, loss.to, zone)
  if (loss.roomId === "" || !from || !to || from >= to) return null
  return { roomId: loss.roomId, from: toMinutes(from), to: toMinutes(to), title }
}

/** The meetings to arrange, without others that make room. */
function concernedBy(form: ArrangeForm, plan: ConflictPlan, findings: readonly Finding[], loss: Loss | null): string[] {
  if (form.what === "repair") return inConflict(plan, findings)
  if (form.what === "lost") return loss ? hitBy(plan, loss) : []
  return form.what === "all" ? freeToMove(plan) : [...form.chosen]
}

/** The plan and the wishes described by the form. `lossTitle`: the title of the lost room's closure. */
export function askedBy(form: ArrangeForm, plan: ConflictPlan, findings: readonly Finding[], lossTitle: string): Asked {
  const { what, chosen: _chosen, loss: _loss, others, ...wishes } = form
  const loss = what === "lost" ? lossOf(form, plan.zone, lossTitle) : null
  const concerned = concernedBy(form, plan, findings, loss)
  const free = others && what !== "all" && concerned.length > 0 ? freeToMove(plan) : []
  return {
    plan: loss ? planWithout(plan, loss) : plan,
    wishes: { ...wishes, movable: [...new Set([...concerned, ...free])] },
    loss,
    concerned,
  }
}

/** The working hours of the plan: eight (with open sessions, nine) to seven, extended for earlier or later meetings. */
export function usualHours(plan: ConflictPlan, minuteOfDay: (minute: number) => number): { from: number; to: number } {
  const timed = plan.meetings.filter((meeting) => !meeting.cancelled && meeting.from !== null && meeting.to !== null)
  const starts = timed.map((meeting) => Math.floor(minuteOfDay(meeting.from as number) / 30) * 30)
  const ends = timed.map((meeting) => Math.ceil(minuteOfDay(meeting.to as number) / 30) * 30)
  const opens = plan.settings?.hasOpenSessions ? 9 * 60 : 8 * 60
  return { from: Math.min(opens, ...starts), to: Math.max(19 * 60, ...ends) }
}
