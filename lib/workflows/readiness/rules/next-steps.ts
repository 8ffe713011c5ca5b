import type { EventStage } from "@/lib/core/events/rules/stage"

/** The steps from an empty event to printed cards, in order. */
const STEPS = ["venues", "people", "schedule", "seating", "tasks", "solve", "publish", "receipts", "print"] as const
/** today: the session is on. archive: it is over. */
export type Step = (typeof STEPS)[number] | "today" | "archive"

/** The progress of the preparation in numbers. */
export type Preparation = {
  rooms: number
  people: number
  meetings: number
  /** Meetings with a seating plan, and people without a seat in them. */
  seated: number
  unseated: number
  /** Open tasks, and those without an owner. */
  tasks: number
  unowned: number
  /** Findings that block publishing. */
  blocking: number
  published: boolean
  /** The draft has changed since the newest published version. */
  changed: boolean
  unanswered: number
  /** Something has been printed. */
  printed: boolean
}

/** One step. `count`: how much is left; 0 = done, not begun or not countable. */
export type NextStep = { step: Step; done: boolean; count: number }

/**
 * The steps of this stage with their state. The first one that is not done comes next. Once the session has begun nobody is
 * asked for receipts any more and the day itself comes last; afterwards there is only filing it away.
 */
export function preparationSteps(now: Preparation, stage: EventStage): NextStep[] {
  if (stage === "archived") return []
  if (stage === "over") return [{ step: "archive", done: false, count: 0 }]
  const running = stage === "running"
  const left: Record<(typeof STEPS)[number], number | null> = {
    venues: now.rooms > 0 ? null : 0,
    people: now.people > 0 ? null : 0,
    schedule: now.meetings > 0 ? null : 0,
    seating: now.seated > 0 && now.unseated === 0 ? null : now.unseated,
    tasks: now.tasks > 0 && now.unowned === 0 ? null : now.unowned,
    solve: now.meetings > 0 && now.blocking === 0 ? null : now.blocking,
    publish: now.published && !now.changed ? null : 0,
    receipts: running || (now.published && now.unanswered === 0) ? null : now.unanswered,
    print: now.printed ? null : 0,
  }
  const steps: NextStep[] = STEPS.map((step) => ({ step, done: left[step] === null, count: left[step] ?? 0 }))
  return running ? [...steps, { step: "today", done: false, count: 0 }] : steps
}
