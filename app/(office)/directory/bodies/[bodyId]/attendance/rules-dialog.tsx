import { useTranslations } from "next-intl"
import { RuleFields } from "@/components/day/absence-rules/rule-fields"
import { FormDialog } from "@/components/ui/action-form"
import { Callout } from "@/components/ui/panel"
import type { BodyHead } from "@/lib/core/directory/schema/body"
import { bodyRulesAction } from "../../../actions"

/** The absence rules that hold in every meeting of a body. */
export function BodyRulesDialog({ body }: { body: BodyHead }) {
  const t = useTranslations("absenceRules")
  return (
    <FormDialog
      wide
      label={t("rules.title")}
      lead={t("rules.lead")}
      submit={t("save")}
      action={bodyRulesAction}
      fixed={{ bodyId: body.id }}
    >
      <Callout>{t("rules.ofBody", { name: body.name })}</Callout>
      <RuleFields settings={body.settings.absences} />
    </FormDialog>
  )
}
