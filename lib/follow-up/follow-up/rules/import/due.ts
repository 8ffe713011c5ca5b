import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { type DayContext, readDay } from "@/lib/core/imports/rules/kinds/day"
import type { CellAt, Kind } from "@/lib/core/imports/schema/list"
import { type Doubt, SKIP, TYPED } from "@/lib/core/imports/schema/preview"
import type { OwnDays } from "@/lib/core/office/schema"
import { realDay } from "@/lib/kernel/when/days"
import { NO_DEADLINE } from "../../schema/item"
import { type Due, readDue, saysStanding } from "../deadline"

export type DeadlineContext = DayContext & { readonly ownDays: OwnDays }
type At = CellAt<DeadlineContext>

/** `startsOn`: the day from which it was counted. `first`: the deadline before an extension that the cell names. */
type ReadDue = Due & { readonly startsOn?: string; readonly first?: Due }

/** The only day that a text names with its year. */
function dayNamedIn(text: string): string | null {
  const [found, other] = text
    .normalize("NFKC")
    .matchAll(/(?<!\d)(20\d\d) ?[年./-] ?(\d{1,2}) ?[月./-] ?(\d{1,2})(?![\d号])/gu)
  return found && !other ? realDay(Number(found[1]), Number(found[2]), Number(found[3])) : null
}

/** The day of a hand-over that stands in the row's source, or else in a title that names a meeting or the hand-over. It is stated. */
export function startNamed(
  source: string,
  above: readonly string[],
  latest: string,
  ask: (doubt: Doubt) => string | undefined,
): string | undefined {
  const titles = above.filter(
    (text) => /会议|次.{0,6}会|交办(?:日期|时间)/u.test(text) && !/截[至止]|填[表报]|制表|更新/u.test(text),
  )
  const day = [source, ...titles].map(dayNamedIn).find(Boolean)
  if (!day || day > latest) return undefined
  const doubt = {
    key: "ledger_start",
    code: "ledger_start",
    options: plainOptions("yes", "no"),
    assumed: "yes",
    lasting: [],
  }
  return ask(doubt) === "yes" ? day : undefined
}

/** The day from which a period runs. Where the file names none, it is asked once for each source. */
function startOf({ earlier, above, context, isTrial, text, ask, fail }: At): string | undefined {
  if (typeof earlier.handedOn === "string") return earlier.handedOn
  if (isTrial) return context.today
  const source = typeof earlier.source === "string" ? earlier.source : ""
  const named = startNamed(source, above, context.today, ask)
  if (named) return named
  const data = { source, hasSource: String(source !== "") }
  const answer = ask({
    key: `ledger_day:${source}`,
    code: "ledger_day",
    data,
    options: plainOptions(SKIP),
    typed: true,
    lasting: [],
  })
  if (answer === undefined) return undefined
  if (answer === SKIP) return fail("ledger_period_without_start", { value: text })
  const value = answer.slice(TYPED.length, 40)
  const day = dayNamedIn(value)
  return day && day <= context.today ? day : fail(day ? "day_ahead" : "day_unreadable", { value })
}

/** 立行立改 names no day, and each office allows its own time for it. */
const AT_ONCE = /^(?:立行立改|即知即改|立查立改|即办|(?:立即|马上)(?:办理|整改|落实)?)[。.]?$/u
const TIME_ALLOWED: Doubt = {
  key: "ledger_at_once",
  code: "ledger_at_once",
  options: ["7d", "15d", "30d", "standing"].map((id) => ({ id, label: { word: `followUp.import.atOnce.${id}` } })),
}

/** A period runs from the hand-over anyway. */
const FROM_HAND_OVER = /^[自从]?(?:交办|收文|收到|批示|立项)(?:之?日起?|[之以]?后|起)(?=.)/u

function dueIn(at: At): ReadDue | undefined {
  const text = AT_ONCE.test(at.text) ? at.ask(TIME_ALLOWED) : at.text.replace(FROM_HAND_OVER, "")
  if (text === undefined) return undefined
  if (saysStanding(text)) {
    at.show({ word: "followUp.import.standing" })
    return { due: NO_DEADLINE, counting: null }
  }
  const day = text === at.text ? readDay(at, { after: "handedOn", edge: "last", isDeadline: true }) : null
  if (day !== null) return day === undefined ? day : { due: day, counting: null }
  const { today, ownDays } = at.context
  const unreadable = (): undefined => at.fail("day_unreadable", { value: text.slice(0, 40) })
  if (typeof at.earlier.handedOn !== "string" && !readDue(text, { saidOn: today, ownDays }).ok) return unreadable()
  const startsOn = startOf(at)
  if (startsOn === undefined) return undefined
  const read = readDue(text, { saidOn: startsOn, ownDays })
  if (!read.ok) return unreadable()
  at.show({ day: read.value.due })
  return { ...read.value, startsOn }
}

const EXTENDED = /(?:已|现|后|经批准|同意)?(?:延期|延长|顺延|推迟|调整|延)[至到为]/u

export const deadline: Kind<ReadDue, DeadlineContext> = {
  holds: "a day, a month, a quarter, a period such as 15个工作日, 延期至 a day, 立行立改, or 长期坚持",
  read(at) {
    if (at.text.length > 100 || !EXTENDED.test(at.text)) return dueIn(at)
    const pieces = at.text
      .split(EXTENDED)
      .map((piece) => piece.replace(/[（()），,；;]|^原(?:定|期限|计划)?[:：]?/gu, "").trim())
    const partOf = (text = "", earlier = at.earlier): ReadDue | undefined => dueIn({ ...at, text, cell: text, earlier })
    if (pieces[0] === "") return partOf(pieces.at(-1))
    const first = partOf(pieces[0])
    // The new day follows the first, also into the next year.
    const last = first && partOf(pieces.at(-1), { ...at.earlier, handedOn: first.due })
    return last && { due: last.due, counting: null, startsOn: first?.startsOn, first }
  },
}
