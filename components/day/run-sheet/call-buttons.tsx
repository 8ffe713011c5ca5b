"use client"
import { useTranslations } from "next-intl"
import { type FormEvent, useState } from "react"
import { type StateProps, useClosing } from "@/components/core/meeting-state/close-dialog"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { isSitting } from "@/lib/core/meeting-state/rules"
import { isRehearsalTime } from "@/lib/day/run-sheet/rules/phase"
import { FINISHED, NOT_BEGUN, SETTLE } from "@/lib/day/run-sheet/rules/run"
import type { FollowedRun } from "./use-live-run"

type Props = { run: FollowedRun }

function AdjustDialog({ run, onClose }: Props & { onClose: () => void }) {
  const t = useTranslations("live")
  const { done, minutes, currentId } = run.clock
  const [steps] = useState(() =>
    run.sheet.steps
      .filter(({ id }) => done.every(({ step }) => step.id !== id))
      .map((step) => ({ ...step, minutes: minutes.get(step.id) ?? step.minutes })),
  )
  const save = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    for (const step of steps)
      if (Number(form.get(step.id)) !== step.minutes) run.press("adjust", step.id, Number(form.get(step.id)))
    if (form.has("reset")) run.press("reset", currentId)
    onClose()
  }
  return (
    <Dialog open onClose={onClose} title={t("adjust")} lead={t("adjustLead")}>
      <form onSubmit={save} className="flex flex-col gap-3">
        <FieldGroup least={220}>
          {steps.map((step) => (
            <TextField
              key={step.id}
              name={step.id}
              label={step.title}
              type="number"
              required
              min={0}
              max={600}
              defaultValue={step.minutes}
            />
          ))}
        </FieldGroup>
        {currentId === NOT_BEGUN ? null : <CheckField name="reset" label={t("reset")} />}
        <Button type="submit" tone="primary">
          {t("save")}
        </Button>
      </form>
    </Dialog>
  )
}

/** 下一项, and the smaller buttons of whoever calls the steps. */
export function CallButtons({ run, ...control }: Props & StateProps) {
  const t = useTranslations("live")
  const [adjusting, setAdjusting] = useState(false)
  const { current, coming, currentId, paused } = run.clock
  const waits = currentId === FINISHED || (current !== undefined && run.now - current.from < SETTLE)
  const closing = useClosing(control)
  const rehearsal = isRehearsalTime(run.sheet, run.now)
    ? !isSitting(run.state.phase)
    : run.now <= run.sheet.from * 60_000
  // Without a connection nobody can say what is still open, and the press closes the meeting when it arrives.
  const closes = current !== undefined && coming.length === 0 && !rehearsal && !run.alone
  return (
    <div className="fixed inset-x-0 bottom-0 z-10 grid grid-cols-3 gap-2 bg-paper p-2 lg:sticky lg:mt-auto lg:px-0">
      {/* Not disabled: it would lose the focus, and the next press of the space bar with it. */}
      <button
        type="button"
        aria-disabled={waits}
        onClick={() => waits || (closes ? closing.ask() : run.press("next", currentId))}
        className="col-span-3 flex min-h-16 items-center justify-center gap-3 rounded-lg border-0 bg-seal px-3 text-white aria-disabled:bg-ink-2 lg:min-h-20"
      >
        <b className="whitespace-nowrap text-[32px]">
          {t(currentId === NOT_BEGUN ? "begin" : coming[0] ? "next" : "finish")}
        </b>{" "}
        <span className="truncate">{coming[0]?.step.title}</span>
      </button>
      <Button disabled={currentId === NOT_BEGUN} onClick={() => run.press("back", currentId)}>
        {t("back")}
      </Button>
      <Button disabled={!current} onClick={() => run.press(paused ? "resume" : "pause", currentId)}>
        {t(paused ? "resume" : "pause")}
      </Button>
      <Button onClick={() => setAdjusting(true)}>{t("adjust")}</Button>
      {closing.dialog}
      {adjusting ? <AdjustDialog run={run} onClose={() => setAdjusting(false)} /> : null}
    </div>
  )
}
