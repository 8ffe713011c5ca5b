import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { FactList } from "@/components/ui/fact-list"
import { TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { Panel } from "@/components/ui/panel"
import type { MinutesPageData } from "@/lib/follow-up/minutes/queries/minutes"
import { HEAD_FIELDS, LONGEST, type MinutesHead, NAME_LISTS } from "@/lib/follow-up/minutes/schema/minutes"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { minutesHeadAction } from "../actions"

export function HeadDialog({ pageData: { written, meeting } }: { pageData: MinutesPageData }) {
  const t = useTranslations("minutes")
  const { head } = written
  const field = (name: keyof MinutesHead) => ({
    name: `head.${name}`,
    label: t(`head.${name}`),
    defaultValue: head[name],
  })
  return (
    <FormDialog
      wide
      size="sm"
      label={t("head.edit")}
      lead={t("head.editLead")}
      submit={t("save")}
      action={minutesHeadAction}
      fixed={{ meetingId: meeting.id, shown: HEAD_FIELDS.map((name) => fingerprint(head[name])) }}
    >
      <FieldGroup least={240}>
        <TextField {...field("mark")} maxLength={LONGEST.mark} />
        <TextField {...field("issuer")} maxLength={LONGEST.issuer} />
        <TextField {...field("series")} maxLength={LONGEST.series} />
      </FieldGroup>
      <TextAreaField {...field("title")} rows={2} maxLength={LONGEST.title} />
      <TextAreaField {...field("opening")} maxLength={LONGEST.opening} />
      <MoreFields label={t("head.moreFields")}>
        {NAME_LISTS.map((list) => (
          <TextAreaField key={list} {...field(list)} rows={2} maxLength={LONGEST.list} />
        ))}
        <TextField {...field("copiesTo")} maxLength={LONGEST.copiesTo} />
      </MoreFields>
    </FormDialog>
  )
}

/** The first sentence and who came. They follow the plan and the register until somebody types over them. */
export function HeadPanel({ pageData, editable }: { pageData: MinutesPageData; editable: boolean }) {
  const t = useTranslations("minutes")
  const { written, own, isCheckedIn } = pageData
  const { head } = written
  const lists = NAME_LISTS.filter((list) => head[list])
  const source = NAME_LISTS.some((list) => own[list]) ? "typed" : isCheckedIn ? "register" : "plan"
  return (
    <Panel
      padded
      title={t("head.panel")}
      aside={t(`head.from.${source}`)}
      actions={editable ? <HeadDialog pageData={pageData} /> : null}
    >
      <p lang="zh-CN" className="mt-0 mb-3 whitespace-pre-line break-words">
        {head.opening}
      </p>
      <FactList rows={lists.map((list) => [t(`head.${list}`), head[list]])} />
    </Panel>
  )
}
