"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { useAssembly } from "@/components/core/events/assembly"
import { ActionForm } from "@/components/ui/action-form"
import { CheckField, SelectField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { Panel } from "@/components/ui/panel"
import { useToast } from "@/components/ui/toasts"
import { categoryLabel, offeredCategories } from "@/lib/core/people/rules/categories"
import { takeBodyAction, takePersonsAction } from "./actions"

type Props = {
  eventId: string
  bodies: readonly { id: string; name: string }[]
  /** Whether the event can become a meeting of the body that is taken. */
  mayOwn: boolean
}

/** Takes a body's members or picked people, and goes back to the list. */
export function TakeForms({ eventId, bodies, mayOwn }: Props) {
  const t = useTranslations("directory")
  const people = useTranslations("people")
  const router = useRouter()
  const tell = useToast()
  const finish = ({ added }: { added: number }): void => {
    tell(t("event.added", { count: added }))
    router.push(`/events/${eventId}/people`)
  }
  const assembly = useAssembly()
  const categories = optionsFor(offeredCategories(assembly), (category) => categoryLabel(category, assembly, people))
  return (
    <>
      <Panel padded title={t("event.takeBody")} aside={t("event.takeBodyLead")}>
        {bodies.length === 0 ? (
          <p className="m-0 text-ink-2">{t("event.noBodies")}</p>
        ) : (
          <ActionForm submit={t("event.take")} action={takeBodyAction} fixed={{ eventId }} onDone={finish}>
            <FieldGroup least={240}>
              <SelectField name="bodyId" label={t("parts.bodies")}>
                {namedOptions(bodies)}
              </SelectField>
              <SelectField name="category" label={people("fields.category")}>
                <option value="">{t("event.ownCategory")}</option>
                {categories}
              </SelectField>
            </FieldGroup>
            {mayOwn ? <CheckField name="own" label={t("event.own")} defaultChecked /> : null}
          </ActionForm>
        )}
      </Panel>
      <Panel padded title={t("event.takePersons")}>
        <ActionForm submit={t("event.takePicked")} action={takePersonsAction} fixed={{ eventId }} onDone={finish}>
          <PersonPicker name="personIds" label={t("parts.people")} />
          <SelectField className="max-w-xs" name="category" label={people("fields.category")}>
            {categories}
          </SelectField>
        </ActionForm>
      </Panel>
    </>
  )
}
