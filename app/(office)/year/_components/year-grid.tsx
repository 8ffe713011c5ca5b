import { Link } from "@/components/ui/link"
import type { WarnedLine } from "@/lib/workflows/year/queries/warned"
import { datesInMonth, STATE_MARKS } from "@/lib/workflows/year/rules/papers"
import { type Branch, periodOfLine } from "@/lib/workflows/year/rules/periods"
import { periodWords, titleOf, type YearWords } from "@/lib/workflows/year/rules/words"
import { LINE_STATES, type LineState } from "@/lib/workflows/year/schema"
import { addressOf } from "./address"

const COLOURS: Record<LineState, string> = {
  planned: "text-ink-2",
  arranged: "text-blue",
  done: "text-pine",
  overdue: "text-seal",
  calledOff: "text-amber",
}

type Props = { branch: Branch<WarnedLine>; today: string; words: YearWords }

function Cell({ branch: { period, own }, today, words }: Props) {
  const isQuarter = period.span === "quarter"
  const isNow = !isQuarter && period.from <= today && today <= period.until
  return (
    <div
      className={`min-w-0 border-line-2 border-r border-b px-3 py-1.5 ${isQuarter ? "bg-paper-2" : isNow ? "bg-blue-soft" : ""}`}
    >
      <h3 className="m-0 font-semibold text-base">
        <Link href={addressOf(period)} className="inline-block min-w-6 text-blue underline">
          {periodWords(period, words)}
        </Link>
      </h3>
      <ul className="m-0 list-none p-0 text-sm">
        {own.map((line) => (
          <li key={line.id}>
            <Link
              href={addressOf(period)}
              className="flex min-h-6 items-baseline gap-1.5 text-ink no-underline hover:underline"
            >
              <span
                role="img"
                aria-label={words.t(`states.${line.state}`)}
                className={`w-3.5 flex-none ${COLOURS[line.state]}`}
              >
                {STATE_MARKS[line.state]}
              </span>
              <span className="min-w-0 break-words">
                <b className="font-semibold">{datesInMonth(periodOfLine(line), words)}</b> {titleOf(line)}
              </span>
            </Link>
          </li>
        ))}
      </ul>
    </div>
  )
}

/** The year on one page: a row for each quarter, with its own lines and its three months. */
export function YearGrid({ branch, today, words }: Props) {
  const quartersHaveLines = branch.parts.some(({ own }) => own.length > 0)
  return (
    <>
      <div
        className={`-mr-px grid ${quartersHaveLines ? "md:grid-cols-[0.7fr_1fr_1fr_1fr]" : "md:grid-cols-[auto_1fr_1fr_1fr]"}`}
      >
        {branch.parts
          .flatMap((quarter) => [quarter, ...quarter.parts])
          .map((part) => (
            <Cell key={`${part.period.span} ${part.period.from}`} branch={part} today={today} words={words} />
          ))}
      </div>
      <p className="m-0 flex flex-wrap gap-x-4 px-3 py-1.5 text-ink-2 text-sm">
        {LINE_STATES.map((state) => (
          <span key={state}>
            <span className={COLOURS[state]}>{STATE_MARKS[state]}</span> {words.t(`states.${state}`)}
          </span>
        ))}
      </p>
    </>
  )
}
