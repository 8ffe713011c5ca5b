"use client"
import { useTranslations } from "next-intl"
import { classNames } from "@/components/ui/class-names"
import type { RunLine } from "@/lib/day/run-sheet/rules/run"
import { FINISHED, NOT_BEGUN, wholeMinutes } from "@/lib/day/run-sheet/rules/run"
import type { ShownStep } from "@/lib/day/run-sheet/schema"
import { STAGE_NOTES } from "@/lib/day/run-sheet/schema/choices"
import type { FollowedRun } from "./use-live-run"

type Props = { run: FollowedRun }

/** "+4′", "−2′", or that it is on time. `length` in milliseconds. */
function OverUnder({ length, worded }: { length: number; worded?: boolean }) {
  const t = useTranslations("live")
  const minutes = wholeMinutes(length)
  const word = worded ? `${t(minutes > 0 ? "behind" : "ahead")} ` : ""
  return (
    <b className={classNames("whitespace-nowrap", minutes > 0 ? "text-seal" : "text-pine")}>
      {minutes === 0 ? t("onTime") : `${word}${minutes > 0 ? "+" : "−"}${Math.abs(minutes)}′`}
    </b>
  )
}

const notesOf = (step: ShownStep): string =>
  [step.who, ...STAGE_NOTES.map((note) => step[note])].filter(Boolean).join(" · ")

/** Steps that are over or to come, one line each. */
export function StepLines({
  run,
  lines,
  look,
}: Props & { lines: readonly RunLine[]; look: "done" | "next" | "later" }) {
  const t = useTranslations("live")
  if (lines.length === 0) return null
  const large = look === "next"
  return (
    <ol
      aria-label={t(`lines.${look}`)}
      className={classNames("m-0 list-none p-0", large ? "rounded-lg border border-line bg-white" : "text-ink-2")}
    >
      {lines.map(({ step, from, planned, used, allowed }) => (
        <li key={step.id} className="flex items-center gap-4 border-line-2 border-b px-4 py-1 last:border-0">
          <span className="w-20 shrink-0 leading-tight">
            <span className={large ? "font-bold text-[24px]" : ""}>{run.time(from)}</span>
            {large && run.time(planned) !== run.time(from) ? (
              <span className="block text-[13px] text-ink-2">{t("planned", { time: run.time(planned) })}</span>
            ) : null}
          </span>
          <span className="flex min-w-0 flex-1 flex-wrap items-center gap-x-4">
            <span className={classNames("flex-1 basis-56", large && "py-1 font-bold text-[22px] leading-tight")}>
              {look === "done" ? "✓ " : ""}
              {step.title}
            </span>
            <span className="flex-1 basis-64">
              {wholeMinutes(look === "done" ? used : allowed)}′{" "}
              {look === "done" ? <OverUnder length={used - step.minutes * 60_000} /> : null} · {notesOf(step)}
            </span>
          </span>
        </li>
      ))}
    </ol>
  )
}

/** The step that is on, with what the chair reads for it and for the next. `prompter`: in the largest type. */
export function CurrentStep({ run, prompter }: Props & { prompter: boolean }) {
  const t = useTranslations("live")
  const { current, coming, done, paused, over, lateStart, currentId } = run.clock
  const closed = run.state.phase === "closed"
  // What was lost before this step began is not its overrun.
  const delay = current ? Math.max(0, current.from - current.planned) : lateStart
  const late = closed ? 0 : wholeMinutes(delay)
  const overrun = ({ used, step }: RunLine): number => wholeMinutes(used) - step.minutes
  const [cause] = [...done, ...(current ? [current] : [])].sort((a, b) => overrun(b) - overrun(a))
  const script = classNames(
    "m-0 whitespace-pre-line break-words font-semibold font-serif leading-snug",
    prompter ? "text-[32px] lg:text-[52px]" : "text-[20px] lg:text-[28px]",
  )
  return (
    <section className="flex flex-col gap-2 rounded-lg border-2 border-ink border-l-8 border-l-seal bg-white px-4 py-3">
      <div className="flex flex-wrap items-center gap-x-5">
        <div className="min-w-0 flex-1 basis-64">
          {current ? (
            <p className="m-0 text-ink-2">
              <b className="mr-3 text-seal">● {t(paused ? "paused" : "running")}</b>
              {t("planned", { time: run.time(current.planned) })} · {t("actual", { time: run.time(current.from) })}
            </p>
          ) : null}
          <h2 aria-live="polite" className="m-0 font-bold font-serif text-[28px] leading-tight lg:text-[44px]">
            {current?.step.title ?? t(currentId === FINISHED ? "finished" : "notBegun")}
          </h2>
        </div>
        <span className="text-[24px] lg:text-[28px]">
          {late > 0 ? (
            <b className="mr-3 whitespace-nowrap text-amber">
              {t(currentId === NOT_BEGUN ? "waitsToBegin" : "beganLate", { count: late })}
            </b>
          ) : null}
          {closed || (late > 0 && wholeMinutes(over - delay) === 0) ? null : (
            <OverUnder worded length={late > 0 ? over - delay : over} />
          )}
        </span>
        {current ? (
          <span className="text-[28px] text-ink-2">
            <b className="text-[48px] text-ink leading-none lg:text-[80px]">{Math.floor(current.used / 60_000)}′</b> /{" "}
            {wholeMinutes(current.allowed)}′
          </span>
        ) : null}
      </div>
      {current ? (
        <>
          <div className="h-3 overflow-hidden rounded-sm bg-paper-3">
            <div
              className={current.used > current.allowed ? "h-3 bg-seal" : "h-3 bg-pine"}
              style={{ width: `${Math.min(100, (100 * current.used) / (current.allowed || 1))}%` }}
            />
          </div>
          <p className="m-0 flex flex-wrap justify-between gap-x-4 text-ink-2">
            <span>
              {cause && overrun(cause) > 0 && over > 0
                ? t("cause", { title: cause.step.title, count: overrun(cause) })
                : ""}
            </span>
            <span>{t("endsAt", { time: run.time(current.to) })}</span>
          </p>
          <p lang="zh-CN" className={script}>
            {current.step.script}
          </p>
        </>
      ) : null}
      {coming[0]?.step.script ? (
        <div className="text-ink-2">
          {t("thenRead")}
          <p lang="zh-CN" className={prompter ? script : "m-0 line-clamp-2 font-serif text-[20px]"}>
            {coming[0].step.script}
          </p>
        </div>
      ) : null}
      {current && !prompter ? (
        <dl className="m-0 flex flex-wrap gap-x-8 gap-y-1 border-line border-t pt-2">
          {[[t("who"), current.step.who], ...STAGE_NOTES.map((note) => [t(`notes.${note}`), current.step[note]])].map(
            ([label, value]) =>
              value ? (
                <div key={label}>
                  <dt className="text-[14px] text-ink-2">{label}</dt>
                  <dd className="m-0 font-bold text-[20px] leading-tight">{value}</dd>
                </div>
              ) : null,
          )}
        </dl>
      ) : null}
    </section>
  )
}
