import { useLocale, useTranslations } from "next-intl"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { FactList } from "@/components/ui/fact-list"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { Panel } from "@/components/ui/panel"
import { pick } from "@/lib/kernel/pick"
import type { VisitPageData } from "@/lib/logistics/visits/queries/visit"
import { daysText, namesOf } from "@/lib/logistics/visits/rules/words"
import { cancelVisitAction, shareVisitAction, updateVisitAction } from "../../actions"
import { DeleteVisit } from "../../going-dialogs"
import { VisitFields } from "../../visit-fields"

export function CancelledActions({ eventId }: { eventId: string }) {
  const t = useTranslations("visits")
  return (
    <div className="flex gap-2">
      <ActionButton label={t("restore")} action={cancelVisitAction} input={{ eventId, cancelled: false }} />
      <DeleteVisit eventId={eventId} />
    </div>
  )
}

function BasicsDialogs({ pageData: { event, visit, choices } }: { pageData: VisitPageData }) {
  const t = useTranslations("visits")
  const eventId = event.id
  const given = { ...pick(event, ["title", "startsOn", "endsOn"]), ...pick(visit, ["unit", "purpose", "contact"]) }
  const others = choices.accounts.filter(({ isMember }) => !isMember)
  return (
    <>
      <FormDialog
        label={t("change")}
        about={t("basics")}
        size="sm"
        action={updateVisitAction}
        fixed={{ eventId, revision: visit.revision }}
        submit={t("save")}
      >
        <VisitFields kind={visit.kind} given={given} />
        <TextField name="handlerName" label={t("handler")} maxLength={40} defaultValue={visit.handlerName} required />
        {visit.stops.length + visit.rides.length > 0 ? (
          <CheckField name="shift" label={t("shift")} defaultChecked />
        ) : null}
      </FormDialog>
      {others.length > 0 ? (
        <FormDialog
          label={t("share.open")}
          lead={t("share.lead")}
          size="sm"
          action={shareVisitAction}
          fixed={{ eventId }}
          submit={t("add")}
        >
          <SelectField name="userId" label={t("share.who")}>
            {namedOptions(others)}
          </SelectField>
        </FormDialog>
      ) : null}
      <FormDialog
        label={t(`cancel.${visit.kind}`)}
        lead={t("cancelLead")}
        size="sm"
        action={cancelVisitAction}
        fixed={{ eventId, cancelled: true }}
        submit={t(`cancel.${visit.kind}`)}
      />
    </>
  )
}

export function BasicsPanel({ pageData }: { pageData: VisitPageData }) {
  const t = useTranslations("visits")
  const locale = useLocale()
  const { event, visit, choices } = pageData
  const members = choices.accounts.filter(({ isMember }) => isMember)
  const rows: [string, string][] = [
    [t(`unit.${visit.kind}`), visit.unit],
    [t("purpose"), visit.purpose],
    [t("days"), daysText(event, locale)],
    [t("contact"), visit.contact],
    [t("handler"), visit.handlerName],
    [t("share.members"), namesOf(members, locale)],
  ]
  return (
    <Panel padded title={t("basics")} actions={pageData.mayEdit ? <BasicsDialogs pageData={pageData} /> : null}>
      <FactList rows={rows.filter(([, value]) => value !== "")} />
    </Panel>
  )
}
