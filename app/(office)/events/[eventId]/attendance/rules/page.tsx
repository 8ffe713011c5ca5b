import { notFound } from "next/navigation"
import { useLocale, useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { ActionForm, FormDialog } from "@/components/ui/action-form"
import { SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { DayField, TimeField } from "@/components/ui/when-field"
import { eventTraits, isOfCongress } from "@/lib/core/events/rules/assembly"
import { SHARES } from "@/lib/core/events/schema/shares"
import { searchablePeople } from "@/lib/core/people/queries/search-keys"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { exclusionAt } from "@/lib/core/presence/rules/at-meeting"
import { deputiesInOffice, MANDATE_CAUSES, outOfOffice } from "@/lib/core/presence/rules/mandates"
import { attendanceRulesFor } from "@/lib/day/attendance/queries/page-data"
import { BODIES, LEGAL_QUORUM } from "@/lib/day/attendance/rules/quorum"
import { messageOfData } from "@/lib/kernel/sentence"
import { dayOf, momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { addMandateAction, attendanceSettingsAction, removeMandateAction } from "../actions"
import { AttendanceHead, attendanceTitle } from "../heads"

export const generateMetadata = attendanceTitle("ownRules")
type Found = NonNullable<Awaited<ReturnType<typeof attendanceRulesFor>>>

function Mandates({ found: { event, deputies, mandates, presence }, now }: { found: Found; now: Date }) {
  const t = useTranslations("attendance")
  const locale = useLocale()
  const { id: eventId, zone } = event
  const inOffice = (at: Date): number => {
    const out = outOfOffice(mandates, at)
    const counted = deputies.filter(({ id }) => out.has(id) || exclusionAt(presence, id, at) !== "unlisted")
    return deputiesInOffice(event.settings.deputiesInOffice, counted.length, out)
  }
  const rows = mandates.map(({ id, participationId, at, cause, basis }) => {
    const name = deputies.find((deputy) => deputy.id === participationId)?.name
    const remove = id && (
      <FormDialog
        key="remove"
        size="sm"
        label={t("mandate.remove")}
        about={name}
        lead={t("mandate.removeLead")}
        submit={t("mandate.remove")}
        action={removeMandateAction}
        fixed={{ eventId, changeId: id }}
      />
    )
    return {
      key: id ?? `${participationId} ${at.getTime()}`,
      cells: [
        momentLabel(at, zone, locale),
        name,
        messageOfData(t, `cause.${cause}`),
        id ? basis : t("mandate.inDirectory"),
        inOffice(at),
        remove,
      ],
    }
  })
  const add = (
    <FormDialog
      size="sm"
      label={t("mandate.add")}
      lead={t("mandate.lead")}
      submit={t("save")}
      action={addMandateAction}
      fixed={{ eventId }}
    >
      <FieldGroup least={200}>
        <Picker
          name="participationId"
          label={t("column.name")}
          required
          from={searchablePeople(stillListed(deputies))}
        />
        <SelectField name="cause" label={t("mandate.cause")} defaultValue="resigned">
          {optionsFor(MANDATE_CAUSES, (cause) => t(`cause.${cause}`))}
        </SelectField>
        <DayField name="day" label={t("mandate.day")} defaultValue={dayOf(now, zone)} required />
        <TimeField name="time" label={t("column.time")} defaultValue="00:00" required />
      </FieldGroup>
      <TextField name="basis" label={t("mandate.basis")} required minLength={2} maxLength={200} />
    </FormDialog>
  )
  return (
    <Panel title={t("mandate.title")} aside={t("mandate.now", { count: inOffice(now) })} actions={add} className="mb-4">
      <List
        fixed
        label={t("mandate.title")}
        columns={[
          t("mandate.day"),
          t("column.name"),
          t("mandate.cause"),
          t("mandate.basis"),
          t("mandate.after"),
          { title: t("devices.actions"), actions: true },
        ]}
        rows={rows}
        empty={t("mandate.none")}
      />
    </Panel>
  )
}

function RulesForm({ found: { event, approvers } }: { found: Found }) {
  const t = useTranslations("attendance")
  const settings = event.settings.attendance
  const { followsCongressRules } = eventTraits(event)
  const number = (name: "lateMinutes" | "leaveDays" | "longLeaveDays") => (
    <TextField
      name={`settings.${name}`}
      type="number"
      min={0}
      max={60}
      required
      label={t(`rules.${name}`)}
      defaultValue={settings[name]}
    />
  )
  return (
    <ActionForm action={attendanceSettingsAction} fixed={{ eventId: event.id }} submit={t("save")} done={t("saved")}>
      <FieldGroup legend={t("quorum.title")} least={300}>
        {BODIES.map((body) =>
          !followsCongressRules && body === settings.body ? (
            <SelectField
              key={body}
              name={`settings.localQuorum.${body}`}
              label={t("rules.share")}
              defaultValue={settings.localQuorum[body]}
            >
              <option value="">{t("rules.noQuorum")}</option>
              {optionsFor(SHARES, (share) => t(`share.${share}`))}
            </SelectField>
          ) : !followsCongressRules || (body !== "committee" && !isOfCongress(event)) ? (
            <input key={body} type="hidden" name={`settings.localQuorum.${body}`} value={settings.localQuorum[body]} />
          ) : (
            <SelectField
              key={body}
              name={`settings.localQuorum.${body}`}
              label={t(`body.${body}`)}
              hint={LEGAL_QUORUM[body].source}
              defaultValue={settings.localQuorum[body]}
            >
              <option value="">{t("rules.byLaw", { share: t(`share.${LEGAL_QUORUM[body].share}`) })}</option>
              {optionsFor(SHARES.slice(SHARES.indexOf(LEGAL_QUORUM[body].share) + 1), (share) => t(`share.${share}`))}
            </SelectField>
          ),
        )}
        <TextField
          name="settings.localSource"
          label={t(followsCongressRules ? "rules.localSource" : "rules.ownSource")}
          defaultValue={settings.localSource}
          maxLength={100}
        />
        {followsCongressRules ? (
          <SelectField name="settings.body" label={t("rules.body")} defaultValue={settings.body}>
            {optionsFor(["congress", "committee"], (body) => t(`body.${body}`))}
          </SelectField>
        ) : (
          <input type="hidden" name="settings.body" value={settings.body} />
        )}
        {number("lateMinutes")}
      </FieldGroup>
      <FieldGroup legend={t("rules.leave")} least={300}>
        {number("leaveDays")}
        {number("longLeaveDays")}
        <SelectField
          name="settings.longLeaveApproverId"
          label={t("rules.approver")}
          defaultValue={settings.longLeaveApproverId}
        >
          <option value="">{t("rules.anyOrganiser")}</option>
          {namedOptions(approvers)}
        </SelectField>
        <TextAreaField
          name="settings.leaveReasons"
          data-lines
          rows={4}
          label={t("rules.leaveReasons")}
          hint={t("rules.leaveReasonsHint")}
          defaultValue={settings.leaveReasons.join("\n")}
        />
      </FieldGroup>
    </ActionForm>
  )
}

export default async function AttendanceRulesPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const found = (await attendanceRulesFor(actor, (await params).eventId)) ?? notFound()
  return (
    <>
      <AttendanceHead actor={actor} access={found} here={isOfCongress(found.event) ? "rules" : "ownRules"} />
      {isOfCongress(found.event) || found.mandates.length > 0 ? <Mandates found={found} now={clock.now()} /> : null}
      <Panel padded>
        <RulesForm found={found} />
      </Panel>
    </>
  )
}
