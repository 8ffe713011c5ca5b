"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { UnitPicker } from "@/components/core/directory/unit-picker"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { useAction } from "@/components/ui/use-action"
import { DayField } from "@/components/ui/when-field"
import { followYearLineAction, makeYearLineAction } from "../actions"

type Common = { lineId: string; title: string }

/** Makes the meeting, session or round of a line and opens it, or opens the form that asks for the rest. */
export function MakeButton({ lineId, title, kind }: Common & { kind: "meeting" | "session" | "round" }) {
  const t = useTranslations("year")
  const router = useRouter()
  const { run, busy } = useAction(makeYearLineAction, {
    done: ({ isMade }) => (isMade ? t(`made.${kind}`) : t("needsMore")),
    onDone: ({ href }) => router.push(href),
  })
  const label = t(`make.${kind}`)
  return (
    <Button size="sm" busy={busy} aria-label={`${label} · ${title}`} onClick={() => run({ lineId })}>
      {label}
    </Button>
  )
}

type Following = Common & {
  unit: string
  due: string
  userId: string
  supervisors: readonly { id: string; name: string }[]
}

/** Opens a follow-up item at once where the line says enough, and asks where it does not. */
export function FollowButton({ lineId, title, unit, due, userId, supervisors }: Following) {
  const t = useTranslations("year")
  const [isAsking, setAsking] = useState(false)
  const { run, busy } = useAction(followYearLineAction, { done: t("made.item"), quiet: true })
  const press = async (): Promise<void> => {
    if (unit === "" || (await run({ lineId }))?.ok === false) setAsking(true)
  }
  const name = `${t("make.item")} · ${title}`
  return (
    <>
      <Button size="sm" busy={busy} aria-label={name} onClick={press}>
        {t("make.item")}
      </Button>
      <Dialog open={isAsking} onClose={() => setAsking(false)} title={name}>
        <ActionForm
          action={followYearLineAction}
          fixed={{ lineId }}
          submit={t("make.item")}
          done={t("made.item")}
          onDone={() => setAsking(false)}
        >
          <UnitPicker name="unit" label={t("unit")} given={unit} required />
          <SelectField name="supervisorId" label={t("supervisor")} defaultValue={userId}>
            {namedOptions(supervisors)}
          </SelectField>
          <DayField name="deadline" label={t("deadline")} defaultValue={due} required />
        </ActionForm>
      </Dialog>
    </>
  )
}
