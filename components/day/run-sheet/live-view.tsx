"use client"
import { useTranslations } from "next-intl"
import { useState } from "react"
import type { StateActions } from "@/components/core/meeting-state/close-dialog"
import { PhaseBadge } from "@/components/core/meeting-state/phase-badge"
import { StateControl } from "@/components/core/meeting-state/state-control"
import { Badge } from "@/components/ui/badge"
import { classNames } from "@/components/ui/class-names"
import { CheckField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { phaseAt } from "@/lib/core/meeting-state/rules"
import type { Refusal } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { CallButtons } from "./call-buttons"
import type { FirstNews } from "./live-run"
import { CrewInPlace, DelayEffects, NextCue } from "./live-side"
import { CurrentStep, StepLines } from "./live-steps"
import { useLiveRun } from "./use-live-run"

type Props = {
  /** Where to ask for news. */
  address: string
  first: FirstNews
  /** The reader's participation id, or "". */
  me: string
  /** For those who call the steps. */
  caller?: { eventId: string; meetingId: string; actions: StateActions }
  /** Whether the page has the whole width of the window. */
  wide: boolean
  links: { back: string; incidents: string }
}

function Refused({ refusal }: { refusal: Refusal }) {
  return <Callout tone="seal" title={useRefusalWords()(refusal)} />
}

/** 会议进程: a meeting as it runs, for the control room and for phones. */
export function LiveView({ address, first, me, caller, wide, links }: Props) {
  const t = useTranslations("live")
  const run = useLiveRun(address, first)
  const [prompter, setPrompter] = useState(false)
  const { sheet, clock } = run
  const closed = run.state.phase === "closed"
  const calls = caller !== undefined && !closed
  const control = caller && {
    actions: caller.actions,
    view: {
      eventId: caller.eventId,
      meeting: { id: caller.meetingId, ...pick(sheet, ["title", "from", "to"]) },
      state: run.state,
      zone: sheet.zone,
      now: run.now,
      mayChange: true,
    },
  }
  const cue = <NextCue run={run} me={me} calls={calls} />
  return (
    <div
      className={classNames("flex min-h-screen flex-col gap-3 px-3 pt-3 text-[17px] lg:px-7 lg:pb-2", calls && "pb-36")}
    >
      <header className="flex flex-wrap items-center gap-x-5 border-line border-b pb-2">
        <div className="min-w-0 flex-1 basis-72">
          <h1 className="m-0 font-bold font-serif text-[20px] leading-tight lg:text-[30px]">{sheet.title}</h1>
          <p className="m-0 flex flex-wrap items-center gap-x-4 text-[15px] text-ink-2">
            <span>
              {sheet.room} {sheet.chair && t("chairedBy", { name: sheet.chair })}
            </span>
            {control ? null : <PhaseBadge shown={phaseAt(run.state, sheet, run.now)} />}
            {sheet.unpublished ? (
              <Badge mark tone="amber">
                {t("draft")}
              </Badge>
            ) : null}
            <a href={links.back} className="text-blue underline">
              {t("leave")}
            </a>
            <a href={links.incidents} className="text-blue underline">
              {t("incidents")}
            </a>
            <CheckField
              label={t("prompter")}
              checked={prompter}
              onChange={({ target }) => setPrompter(target.checked)}
            />
          </p>
        </div>
        <span className="text-ink-2">{t("plannedEnd", { time: run.time(sheet.to * 60_000) })}</span>
        <b className="ml-auto text-[28px] leading-none lg:text-[68px]">{run.time(run.now)}</b>
      </header>
      {run.refused ? <Refused refusal={run.refused} /> : null}
      {run.alone ? (
        <Callout tone="amber" title={t(calls ? "aloneCalling" : "alone", { count: run.pending.length })}>
          {run.unkept ? t("unkept") : null}
        </Callout>
      ) : null}
      <div
        className={classNames(
          "grid flex-1 grid-cols-1 content-start gap-3",
          wide && "lg:grid-cols-[minmax(0,1fr)_376px] lg:content-stretch",
        )}
      >
        <div className="flex flex-col gap-2">
          <div className={wide ? "lg:hidden" : ""}>{cue}</div>
          {wide && !prompter ? (
            <div className="hidden lg:block">
              <StepLines run={run} lines={clock.done.slice(-3)} look="done" />
            </div>
          ) : null}
          <CurrentStep run={run} prompter={prompter} />
          <StepLines run={run} lines={clock.coming.slice(0, 3)} look="next" />
          <StepLines run={run} lines={clock.coming.slice(3)} look="later" />
          {clock.done.length > 0 ? (
            <details>
              <summary className="py-1 text-ink-2">{t("record")}</summary>
              <StepLines run={run} lines={clock.done} look="done" />
            </details>
          ) : null}
        </div>
        <div className="flex flex-col gap-2">
          {wide ? <div className="hidden lg:block">{cue}</div> : null}
          {closed ? null : <DelayEffects run={run} calls={calls} />}
          <CrewInPlace run={run} />
          {control ? <StateControl {...control} /> : null}
          {control && calls ? <CallButtons run={run} {...control} /> : null}
        </div>
      </div>
    </div>
  )
}
