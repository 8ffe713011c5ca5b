"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import type { z } from "zod"
import { ActionForm } from "@/components/ui/action-form"
import { Dialog } from "@/components/ui/dialog"
import { Callout } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { TimeField } from "@/components/ui/when-field"
import type { Outcome } from "@/lib/kernel/outcome"
import type { ClosingView, changeStateInput, StateView, stillOpenInput } from "@/lib/workflows/proceedings/schema"

export type StateActions = {
  readonly change: (fields: z.input<typeof changeStateInput>) => Promise<Outcome<null>>
  readonly stillOpen: (fields: z.input<typeof stillOpenInput>) => Promise<Outcome<ClosingView>>
}
export type StateProps = { view: StateView; actions: StateActions }

/** 散会. `ask` finds out what is still open, and then shows `dialog` with it. */
export function useClosing({ view: { eventId, meeting, state, now }, actions }: StateProps) {
  const t = useTranslations("meetingState")
  const [closing, setClosing] = useState<ClosingView | null>(null)
  const { run, busy } = useAction(actions.stillOpen, { onDone: setClosing, previews: true })
  const input = { eventId, meetingId: meeting.id }
  const label = t(state.phase === "closed" ? "correctEnd" : "close")
  const dialog = closing && (
    <Dialog open onClose={() => setClosing(null)} title={`${label} · ${meeting.title}`} lead={t("closeLead")}>
      <ActionForm
        action={actions.change}
        fixed={{ ...input, to: "closed" }}
        submit={label}
        onDone={() => setClosing(null)}
      >
        {now < meeting.from * 60_000 ? <Callout tone="amber" title={t("beforeItsTime")} /> : null}
        {closing.matters.length === 0 ? (
          <p className="m-0 text-pine">✓ {t("nothingOpen")}</p>
        ) : (
          <section className="rounded-lg border border-amber bg-amber-soft px-3 py-2">
            <h3 className="m-0 font-semibold text-[1em]">▲ {t("stillOpen", { count: closing.matters.length })}</h3>
            <ul className="m-0 list-disc pl-5">
              {closing.matters.map(({ text, path }) => (
                <li key={text}>
                  <a href={path} className="inline-block min-h-6 text-blue underline">
                    {text}
                  </a>
                </li>
              ))}
            </ul>
          </section>
        )}
        <TimeField name="time" label={t("closeTime")} defaultValue={closing.time} required />
      </ActionForm>
    </Dialog>
  )
  return { label, busy, dialog, ask: () => void run(input) }
}
