import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, TextAreaField, TextField } from "@/components/ui/field"
import { ITEM_LIMITS } from "@/lib/follow-up/follow-up/schema/inputs"
import { MOVE_KINDS, type ShownStep } from "@/lib/follow-up/follow-up/schema/item"
import { correctItemStepAction, removeItemStepAction } from "../actions"
import { EvidenceFields } from "./fields"

/** Corrects the words of a step, or takes it out. */
export function StepActions({ step, about, isRemovable }: { step: ShownStep; about: string; isRemovable: boolean }) {
  const t = useTranslations("followUp")
  const kind = MOVE_KINDS.find((each) => each === step.kind)
  const common = { size: "sm", tone: "quiet", about, fixed: { stepId: step.id } } as const
  return (
    <div className="-ml-2.5 flex flex-wrap">
      {kind && kind !== "accept" ? (
        <FormDialog
          {...common}
          label={t("correct")}
          submit={t("save")}
          done={t("saved")}
          action={correctItemStepAction}
        >
          <TextAreaField name="text" label={t(`texts.${kind}`)} defaultValue={step.text} maxLength={ITEM_LIMITS.text} />
          {kind === "done" ? (
            <TextAreaField
              name="reply"
              label={t("fields.reply")}
              defaultValue={step.reply}
              maxLength={ITEM_LIMITS.text}
            />
          ) : null}
          {kind === "extend" ? (
            <TextField
              name="approver"
              label={t("fields.approver")}
              defaultValue={step.approver}
              maxLength={ITEM_LIMITS.name}
              required
            />
          ) : null}
          {kind === "progress" || kind === "assist" || kind === "done" ? (
            <EvidenceFields given={step.evidence} />
          ) : null}
          {step.files.map(({ id, name }) => (
            <CheckField key={id} name="dropFileIds[]" value={id} label={t("dropFile", { name })} />
          ))}
        </FormDialog>
      ) : null}
      {isRemovable ? (
        <FormDialog
          {...common}
          label={t("takeBack")}
          lead={t("takeBackLead")}
          submit={t("takeBack")}
          action={removeItemStepAction}
        />
      ) : null}
    </div>
  )
}
