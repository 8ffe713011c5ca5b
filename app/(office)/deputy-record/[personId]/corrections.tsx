import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { SelectField, TextAreaField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { Panel } from "@/components/ui/panel"
import { type Correction, RECORD_LIMITS } from "@/lib/deputies/deputy-record/schema/record"
import { answerCorrectionAction } from "../actions"

const TONES = { open: "amber", corrected: "pine", declined: "neutral" } as const

/** The deputy's requests for corrections, with the office's answers. */
export function CorrectionsPanel({ corrections }: { corrections: readonly Correction[] }) {
  const t = useTranslations("deputyRecord")
  if (corrections.length === 0) return null
  return (
    <Panel title={t("correction.title")}>
      <ul className="m-0 list-none p-0">
        {corrections.map(({ id, year, about, text, state, answer, answeredBy }) => (
          <li
            key={id}
            className="flex flex-wrap items-baseline gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2 last:border-b-0"
          >
            <Badge mark tone={TONES[state]}>
              {t(`correction.state.${state}`)}
            </Badge>
            <div className="min-w-0 flex-1 basis-56 whitespace-pre-line break-words">
              <p className="m-0 text-ink-2 text-sm">{about || t("correction.missingIn", { year: String(year) })}</p>
              <p className="m-0">{text}</p>
              {state === "open" ? null : (
                <p className="m-0 text-ink-2 text-sm">{[answeredBy, answer].filter(Boolean).join(" · ")}</p>
              )}
            </div>
            <FormDialog
              size="sm"
              tone={state === "open" ? "primary" : "quiet"}
              label={t(state === "open" ? "correction.answer" : "correction.changeAnswer")}
              about={text.slice(0, 20)}
              lead={t("correction.answerLead")}
              submit={t("save")}
              action={answerCorrectionAction}
              fixed={{ correctionId: id }}
            >
              <SelectField
                name="state"
                label={t("correction.outcome")}
                defaultValue={state === "declined" ? state : "corrected"}
              >
                {optionsFor(["corrected", "declined"], (outcome) => t(`correction.state.${outcome}`))}
              </SelectField>
              <TextAreaField
                name="answer"
                maxLength={RECORD_LIMITS.note}
                label={t("correction.answerText")}
                defaultValue={answer}
              />
            </FormDialog>
          </li>
        ))}
      </ul>
    </Panel>
  )
}
