import { countPeriod, readPeriod } from "@/lib/core/office/rules/count-period"
import { worksBy } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { phraseOf } from "@/lib/kernel/when/find"
import { readingsOf } from "@/lib/kernel/when/meaning"
import type { WrittenDue } from "../schema/inputs"
import { type Counting, NO_DEADLINE } from "../schema/item"

export type Due = { readonly due: string; readonly counting: Counting | null }

export type DueContext = {
  /** The day on which 下周五 is said. */
  readonly saidOn: string
  /** The day from which a period is counted, if it is another. */
  readonly from?: string
  readonly ownDays: OwnDays
  /** Whether 长期 is a deadline here, as it is for an item but not for an extension. */
  readonly mayStand?: true
}

const STANDING =
  /^(?:立行立改[，,、 ]?并?)?(?:长期|持续|常态化?|常年|经常性?)(?:坚持|推进|开展|落实|实施|性?(?:工作|任务|事项))?[。.]?$|^(?:standing|ongoing)$/iu

/** Whether a deadline says that the work never ends. */
export const saysStanding = (text: string): boolean => text === NO_DEADLINE || STANDING.test(text.replace(/\n/g, ""))

/** The day that a deadline means. Refusals, for the field `input`: item_due_unread, item_due_unclear. */
export function readDue(
  written: WrittenDue,
  { saidOn, from = saidOn, ownDays, mayStand }: DueContext,
  input = "deadline",
): Outcome<Due> {
  const counted = (counting: Counting) =>
    accept({ due: countPeriod(counting.from, counting.period, ownDays).due, counting })
  if (typeof written !== "string") return counted(written)
  if (mayStand && saysStanding(written)) return accept({ due: NO_DEADLINE, counting: null })
  const period = readPeriod(written)
  if (period) return counted({ from, period })
  const phrase = phraseOf(written)
  const context = {
    now: new Date(`${saidOn}T09:00:00Z`),
    zone: "UTC",
    works: worksBy(ownDays),
  }
  const readings = phrase && phrase.bound !== "earliest" ? readingsOf({ phrase, words: written }, context) : []
  const [due, other] = new Set(readings.map((reading) => (reading.to ?? reading.from).day))
  if (due === undefined) return refuse({ code: "item_due_unread", input })
  return other
    ? refuse({ code: "item_due_unclear", input, first: due, second: other })
    : accept({ due, counting: null })
}
