import { getTranslations } from "next-intl/server"
import { classNames } from "@/components/ui/class-names"
import { type RoundLine, tallyOf } from "@/lib/veterans/rules/lines"
import { stageTallyOf } from "@/lib/veterans/rules/way"
import { stateWords } from "@/lib/veterans/rules/words"
import { FIGURES } from "@/lib/veterans/schema/phone"
import { STOP_STATES } from "@/lib/veterans/schema/round"
import type { ShownRound } from "./shown"

type Figure = { name: string; count: number; warns: boolean }

const Figures = ({ label, figures }: { label: string; figures: readonly Figure[] }) => (
  <dl
    aria-label={label}
    className={classNames(
      "m-0 grid gap-y-2 rounded-lg border border-line bg-white py-3 text-center",
      figures.length > 5 ? "grid-cols-4 sm:auto-cols-fr sm:grid-flow-col sm:grid-cols-none" : "grid-cols-5",
    )}
  >
    {figures.map(({ name, count, warns }) => (
      <div key={name} className={classNames("min-w-0", warns && count > 0 && "text-seal")}>
        <dt className="text-sm">{name}</dt>
        <dd className="m-0 font-semibold text-2xl">{count}</dd>
      </div>
    ))}
  </dl>
)

async function Stages({ label, lines }: { label: string; lines: readonly RoundLine[] }) {
  const t = await getTranslations("veterans")
  const tally = stageTallyOf(lines.flatMap(({ way, stop }) => (way ? [{ way, result: stop.result }] : [])))
  const figures = FIGURES.filter((stage) => (stage !== "lapsed" && stage !== "unplanned") || tally[stage] > 0).map(
    (stage) => {
      return { name: t(`stages.${stage}`), count: tally[stage], warns: stage === "carless" }
    },
  )
  return (
    <div>
      <p className="m-0 mb-1 text-ink-2 text-sm">{`${label} · ${t("paper.people", { count: lines.length })}`}</p>
      <Figures label={label} figures={figures} />
    </div>
  )
}

/** The head of a round: its four states, and of an open check-up who is where, also for today alone. */
export async function Counts({ shown: { facts, lines } }: ShownRound) {
  const t = await getTranslations("veterans")
  const { round, today } = facts
  const tally = tallyOf(lines)
  const figures = (["roll", ...STOP_STATES] as const).map((state) => {
    const name = state === "roll" ? t("round.roll") : stateWords(round, state, t)
    return { name, count: tally[state], warns: state === "missing" }
  })
  const hasStages = round.kind === "checkUp" && !round.closed
  const ofToday = lines.filter(({ stop }) => stop.day === today)
  const hasOtherDays = lines.some(({ stop }) => stop.day !== "" && stop.day !== today)
  return (
    <>
      <Figures label={t("round.count")} figures={figures} />
      {hasStages && ofToday.length > 0 && hasOtherDays ? <Stages label={t("way.countToday")} lines={ofToday} /> : null}
      {hasStages ? <Stages label={t("way.count")} lines={lines} /> : null}
    </>
  )
}
