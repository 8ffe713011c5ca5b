"use client"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { TextField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import type { DryRun } from "@/lib/core/notices/store/rounds"
import type { Outcome } from "@/lib/kernel/outcome"
import { RoundWords } from "./round-summary"

/** 发送预览: what would be sent, without sending it. */
export function DryRunButton<I>({
  action,
  input,
  disabled,
}: {
  action: (input: I) => Promise<Outcome<DryRun>>
  input: I
  disabled?: boolean
}) {
  const t = useTranslations("channels")
  const [seen, setSeen] = useState<DryRun | null>(null)
  const { run, busy } = useAction(action, { onDone: setSeen, previews: true })
  const reached = seen?.channels.reduce((sum, { channel, count }) => sum + (channel === "robot" ? 0 : count), 0) ?? 0
  return (
    <>
      <Button busy={busy} disabled={disabled} onClick={() => run(input)}>
        {t("dryRun")}
      </Button>
      {seen ? (
        <Dialog
          open
          wide
          onClose={() => setSeen(null)}
          title={t("dryRun")}
          lead={t("dryRunLead", { people: seen.people, count: reached })}
        >
          <div className="flex flex-col gap-3">
            <ActionForm action={action} fixed={input} submit={t("show")} onDone={setSeen}>
              <TextField name="name" label={t("whose")} maxLength={50} />
            </ActionForm>
            <RoundWords summary={seen} />
          </div>
        </Dialog>
      ) : null}
    </>
  )
}
