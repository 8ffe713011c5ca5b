"use client"

import { useTranslations } from "next-intl"
import { type ComponentProps, type ReactNode, useState } from "react"
import type { z } from "zod"
import { OwnerPicker } from "@/components/session/tasks/owner-picker"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { CheckField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { type answerProblemInput, PROBLEM_LIMITS, type ProblemRow } from "@/lib/session/problems/schema"

type Props = {
  problem: Pick<ProblemRow, "id" | "eventId" | "participationId" | "name" | "shiftId">
  /** Who is offered first to take over, with one press. */
  free: readonly Candidate[]
  action: ComponentProps<typeof ActionForm<z.input<typeof answerProblemInput>, null>>["action"]
}

/** The organiser answers a problem, hands the work on, or does both. */
export function AnswerForm({ problem, free, action }: Props): ReactNode {
  const { id: problemId, eventId, participationId, name, shiftId } = problem
  const t = useTranslations("problems")
  const [successor, setSuccessor] = useState<Candidate | undefined>()
  const fixed = { eventId, problemId, toId: successor?.id ?? "" }
  return (
    <ActionForm action={action} fixed={fixed} submit={t("sendAnswer")} done={t("answered")}>
      <FieldGroup least={240}>
        <TextField
          name="answer"
          label={t("yourAnswer")}
          hint={t("limit", PROBLEM_LIMITS)}
          maxLength={PROBLEM_LIMITS.text}
        />
        <OwnerPicker
          eventId={eventId}
          label={t("handOn")}
          empty={t("nobody")}
          from={free}
          except={[participationId]}
          value={successor ? [successor] : []}
          onChange={([chosen]) => setSuccessor(chosen)}
        />
      </FieldGroup>
      {free.length > 0 ? (
        <div className="flex flex-wrap items-center gap-2 text-sm">
          <span className="text-ink-2">{t("free")}</span>
          {free.map((helper) => (
            <Button
              key={helper.id}
              size="sm"
              aria-pressed={helper.id === successor?.id}
              onClick={() => setSuccessor(helper)}
            >
              {helper.name}
            </Button>
          ))}
        </div>
      ) : null}
      <CheckField name="keep" label={t("keep")} />
      {shiftId && !successor ? <CheckField name="takeOff" label={t("takeOff", { name })} /> : null}
    </ActionForm>
  )
}
