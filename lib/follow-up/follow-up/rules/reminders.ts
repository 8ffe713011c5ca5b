import { chase, type Reminder, type ToldAt } from "@/lib/session/tasks/rules/chase"
import { isAtWork, type ShownStep, type StepKind, type WholeItem } from "../schema/item"
import type { Lamp } from "./lamp"

/** The persons who are told about an item. A unit is told through its liaison. */
export type Audience = {
  readonly doers: readonly string[]
  readonly helpers: readonly string[]
  readonly supervisor: readonly string[]
  readonly asker: readonly string[]
}

const HEARD_BY: Readonly<Partial<Record<StepKind, readonly (keyof Audience)[]>>> = {
  open: ["doers", "supervisor"],
  correct: ["doers"],
  recount: ["doers"],
  assist: ["doers"],
  askExtension: ["supervisor", "asker"],
  extend: ["doers", "supervisor"],
  declineExtension: ["doers"],
  urge: ["doers"],
  handOver: ["doers"],
  done: ["supervisor"],
  sendBack: ["doers"],
  close: ["doers", "asker"],
  reopen: ["doers", "helpers", "asker"],
  withdraw: ["doers", "helpers", "asker"],
}

/** Who hears of a step. Nobody is told what they did themselves, and an owner is told that the item has gone to another. */
export function hearersOf(step: ShownStep, { steps }: WholeItem, audience: Audience): string[] {
  const before = steps
    .slice(0, Math.max(0, steps.indexOf(step)))
    .findLast(({ kind }) => kind !== "assist" && kind !== "recount")
  const former = step.kind === "handOver" && before?.ownerId ? [before.ownerId] : []
  const hearers = (HEARD_BY[step.kind] ?? []).flatMap((part) => audience[part])
  return [...new Set([...hearers, ...former])].filter((id) => id !== step.byPersonId)
}

/** The reminders that an item's lamp asks for, and the word to its helpers. The supervisor hears of a yellow or red one after the doers. */
export function remindersOf(
  item: WholeItem,
  lamp: Lamp | null,
  { doers, helpers, supervisor }: Audience,
  remindedAt: ToldAt,
  now: Date,
): Reminder<"lamp" | "helping">[] {
  if (!isAtWork(item.state)) return []
  // A lamp that goes out and comes on again for the same reason is told again.
  const since = lamp?.why === "checkPoint" ? item.progressOn : item.assignedOn
  const isNews = lamp !== null && lamp.why !== "sendBack" && lamp.why !== "reopen"
  const concerned = lamp?.why === "helperLate" ? [...doers, ...helpers] : doers
  const lit = (isNews ? (concerned.length > 0 ? concerned : supervisor) : []).map(
    (to): Reminder<"lamp"> => ({ to, why: "lamp", mark: `${lamp?.colour} ${lamp?.why} ${item.due} ${since} ${to}` }),
  )
  const helping = helpers.map((to): Reminder<"helping"> => ({ to, why: "helping", mark: `helping ${to}` }))
  const isLapse = lamp?.colour !== "blue"
  return chase<"lamp" | "helping">(
    { notes: [...helping, ...(isLapse ? [] : lit)], lapses: isLapse ? lit : [], superior: supervisor[0] ?? null },
    remindedAt,
    now,
  )
}
