import { daysBetween } from "@/lib/kernel/when/days"
import { type Ending, NO_DEADLINE, type Standing, type Step } from "../schema/item"

/** An item is on time only by its first date. A standing item is neither on time nor late. */
const endingOf = ({ firstDue, due }: Standing, doneOn: string): Ending | null =>
  firstDue === NO_DEADLINE ? null : doneOn <= firstDue ? "onTime" : doneOn <= due ? "extended" : "late"

const ownerOf = ({ ownerId, ownerName }: Step) => ({ ownerId, ownerName })
const NOT_DONE = { doneOn: null, endedOn: null, lookAgainOn: null, ending: null } as const

function changeBy(before: Standing, step: Step): Partial<Standing> {
  const { day } = step
  const due = step.due ?? before.due
  // Whoever reports on an item has received it.
  const accepted = { ...ownerOf(step), state: "accepted", acceptedOn: before.acceptedOn ?? day } as const
  switch (step.kind) {
    case "open":
    case "assist":
    case "urge":
    case "passOn":
      return {}
    case "correct":
      return { firstDue: due, due }
    case "recount":
      return { firstDue: step.firstDue ?? before.firstDue, due }
    case "accept":
      return accepted
    case "progress":
      return { ...accepted, progressOn: day, returned: null }
    case "askExtension":
      return { ...accepted, askedDue: due }
    case "extend":
      return { due, extensions: before.extensions + 1, askedDue: null }
    case "declineExtension":
      return { askedDue: null }
    case "handOver": {
      const unitId = step.unitId ?? before.unitId
      return { ...ownerOf(step), unitId, state: "assigned", assignedOn: day, acceptedOn: null, askedDue: null }
    }
    case "done":
      return { ...accepted, state: "done", doneOn: day, progressOn: day, askedDue: null, returned: null }
    case "sendBack":
      return { ...NOT_DONE, state: "accepted", returned: "sendBack" }
    case "close":
      return { state: "closed", endedOn: day, lookAgainOn: step.due, ending: endingOf(before, before.doneOn ?? day) }
    case "lookAgain":
      return { lookAgainOn: step.due }
    case "reopen":
      return before.acceptedOn === null
        ? { ...NOT_DONE, due, state: "assigned", assignedOn: day }
        : { ...NOT_DONE, due, state: "accepted", returned: before.state === "withdrawn" ? null : "reopen" }
    case "withdraw":
      return { ...NOT_DONE, state: "withdrawn", endedOn: day, askedDue: null, returned: null }
  }
}

/** Where an item stands after these steps, the first of which opened it. */
export function itemStateOf(steps: readonly Step[]): Standing {
  const [first] = steps
  if (!first?.unitId || !first.due) throw new Error("An item begins with a step that has a unit and a deadline.")
  const opened: Standing = {
    ...NOT_DONE,
    ...ownerOf(first),
    state: "assigned",
    unitId: first.unitId,
    assignedOn: first.day,
    acceptedOn: null,
    firstDue: first.due,
    due: first.due,
    extensions: 0,
    askedDue: null,
    progressOn: null,
    returned: null,
  }
  return steps.reduce((before, step): Standing => Object.assign(before, changeBy(before, step)), opened)
}

/** By how many days an item is late against its first date: when it was reported done, or else on `day`. */
export const daysLate = ({ state, firstDue, doneOn }: Standing, day: string): number =>
  state === "withdrawn" ? 0 : Math.max(0, daysBetween(firstDue, doneOn ?? day))
