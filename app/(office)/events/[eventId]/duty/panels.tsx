import { useLocale, useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { TellingButton, TellingDialog } from "@/components/core/notices/telling"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { FactList } from "@/components/ui/fact-list"
import { CheckField, SelectField, TextAreaField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { Callout, Panel } from "@/components/ui/panel"
import { DayAndTimeField, DayField } from "@/components/ui/when-field"
import type { DutyPageData } from "@/lib/day/duty/queries"
import { openSwaps, swapChoices } from "@/lib/day/duty/rules/fit"
import { dutyNow, handOverRows, handOverSeen } from "@/lib/day/duty/rules/on-duty"
import { shiftTime } from "@/lib/day/duty/rules/slots"
import type { DutyRole, Shift } from "@/lib/day/duty/schema"
import { DUTY_ROLES } from "@/lib/day/duty/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, dayOf, fieldOfInstant, shortDay } from "@/lib/kernel/zoned"
import {
  answerSwapAction,
  askSwapAction,
  dutyLeaveAction,
  endDutyLeaveAction,
  saveShiftAction,
  shiftNoteAction,
  takeOverAction,
} from "./actions"

type Props = { pageData: DutyPageData }

const actsFor = ({ mayPlan, me }: DutyPageData, { holderId }: Shift): boolean =>
  holderId !== null && (mayPlan || holderId === me)
const named = ({ nameOf, event }: DutyPageData, shift: Shift, locale: Locale): string =>
  `${nameOf(shift.holderId)} ${shiftTime(shift, event.zone, locale)}`

/** Who has a role now, and the hand-over to the next. */
export function OnDutyNow({ pageData, post }: Props & { post: DutyRole }) {
  const t = useTranslations("duty")
  const locale = useLocale()
  const { held, due, next, late } = dutyNow(pageData.facts.shifts, post, pageData.now)
  const eventId = pageData.event.id
  return (
    <Panel
      padded
      title={t(`roles.${post}`)}
      aside={
        late && (
          <Badge mark tone="seal">
            {t("late")}
          </Badge>
        )
      }
      actions={
        <>
          {held && actsFor(pageData, held) ? (
            <FormDialog
              size="sm"
              label={t("note")}
              about={pageData.nameOf(held.holderId)}
              submit={t("save")}
              action={shiftNoteAction}
              fixed={{ eventId, shiftId: held.id }}
            >
              <TextAreaField
                name="note"
                label={t("note")}
                hint={t("noteHint")}
                rows={6}
                required
                maxLength={2000}
                defaultValue={held.note}
              />
            </FormDialog>
          ) : null}
          {due
            .filter((shift) => actsFor(pageData, shift))
            .map((shift) => (
              <FormDialog
                key={shift.id}
                size="sm"
                label={
                  shift.holderId === pageData.me
                    ? t("takeOver")
                    : t("takeOverFor", { name: pageData.nameOf(shift.holderId) })
                }
                lead={t("stays")}
                submit={t("takeOver")}
                action={takeOverAction}
                fixed={{ eventId, shiftId: shift.id, seen: handOverSeen(held, pageData.incidents) }}
              >
                <FactList rows={handOverRows(held, pageData.incidents, t)} />
              </FormDialog>
            ))}
        </>
      }
    >
      <FactList
        rows={[
          [t("now"), held ? <b key="held">{named(pageData, held, locale)}</b> : t("nobodyNow")],
          [t("next"), next ? named(pageData, next, locale) : t("none")],
        ]}
      />
    </Panel>
  )
}

export function ShiftForm({ pageData: { event, leaders }, shift }: Props & { shift?: Shift }) {
  const t = useTranslations("duty")
  return (
    <TellingDialog
      size="sm"
      label={t(shift ? "changeShift" : "addShift")}
      submit={t("save")}
      action={saveShiftAction}
      fixed={{ eventId: event.id, shiftId: shift?.id ?? null, revision: shift?.revision }}
    >
      <FieldGroup least={220}>
        <SelectField name="role" label={t("role")}>
          {optionsFor(shift ? [shift.role] : DUTY_ROLES, (role) => t(`roles.${role}`))}
        </SelectField>
        <Picker name="holderId" label={t("person")} empty={t("nobody")} from={leaders} given={[shift?.holderId]} />
        {(["from", "to"] as const).map((end) => (
          <DayAndTimeField
            key={end}
            name={end}
            endField={end === "from" ? "to" : undefined}
            label={t(end)}
            required
            defaultValue={shift && fieldOfInstant(fromMinutes(shift[end]), event.zone)}
          />
        ))}
      </FieldGroup>
      {shift ? <CheckField name="remove" label={t("removeShift")} /> : null}
    </TellingDialog>
  )
}

/** The shift that was opened: its record, and what can be done with it. */
export function OpenedShift({ pageData, shift }: Props & { shift: Shift }) {
  const t = useTranslations("duty")
  const locale = useLocale()
  const choices = actsFor(pageData, shift) ? swapChoices(pageData.facts, shift, pageData.now) : []
  return (
    <Panel
      padded
      className="border-blue"
      title={named(pageData, shift, locale)}
      actions={
        <>
          {choices.length > 0 ? (
            <TellingDialog
              size="sm"
              label={t("askSwap")}
              lead={t("swapLead")}
              submit={t("sendSwap")}
              action={askSwapAction}
              fixed={{ eventId: pageData.event.id, shiftId: shift.id }}
            >
              <SelectField name="otherId" label={t("swapWith")}>
                {namedOptions(choices.map((choice) => ({ id: choice.id, name: named(pageData, choice, locale) })))}
              </SelectField>
            </TellingDialog>
          ) : null}
          {pageData.mayPlan ? <ShiftForm pageData={pageData} shift={shift} /> : null}
        </>
      }
    >
      <FactList
        rows={[
          [
            t("taken"),
            shift.takenAt
              ? t("takenWith", {
                  time: dayAndTime(fromMinutes(shift.takenAt), pageData.event.zone, locale),
                  count: shift.incidentIds.length,
                })
              : "—",
          ],
          [t("note"), shift.note || t("none")],
        ]}
      />
    </Panel>
  )
}

export function SwapRequests({ pageData }: Props) {
  const t = useTranslations("duty")
  const locale = useLocale()
  return openSwaps(pageData.facts, pageData.now).map(({ shift, other }) => {
    const input = { eventId: pageData.event.id, shiftId: shift.id, otherId: other.id }
    const asked = shift.holderId === pageData.me
    return (
      <Callout
        key={shift.id}
        tone="amber"
        title={t("swaps")}
        action={
          <>
            {actsFor(pageData, other) && !asked ? (
              <TellingButton
                size="sm"
                label={t(other.holderId === pageData.me ? "agree" : "agreeFor")}
                action={answerSwapAction}
                input={{ ...input, answer: "yes" }}
              />
            ) : null}
            {actsFor(pageData, other) || asked ? (
              <TellingButton
                size="sm"
                label={t(asked ? "withdraw" : "decline")}
                action={answerSwapAction}
                input={{ ...input, answer: "no" }}
              />
            ) : null}
          </>
        }
      >
        {named(pageData, shift, locale)} ⇄ {named(pageData, other, locale)}
      </Callout>
    )
  })
}

export function DutyLeavePanel({ pageData: { event, facts, leaders, nameOf, now } }: Props) {
  const t = useTranslations("duty")
  const locale = useLocale()
  const day = (at: number): string => shortDay(fromMinutes(at), event.zone, locale)
  const keeping = new Set([...facts.members.map(({ id }) => id), ...facts.shifts.map(({ holderId }) => holderId)])
  const rows = facts.leave.flatMap(({ id, participationId, from, to }) =>
    id && to > now
      ? {
          key: id,
          values: [undefined, from],
          cells: [
            nameOf(participationId),
            `${day(from)}–${day(to - 1)}`,
            <ActionButton
              key="end"
              size="sm"
              label={t("endLeave")}
              about={nameOf(participationId)}
              action={endDutyLeaveAction}
              input={{ eventId: event.id, leaveId: id }}
            />,
          ],
        }
      : [],
  )
  return (
    <Panel
      title={t("leave")}
      actions={
        <TellingDialog
          size="sm"
          label={t("enterLeave")}
          lead={t("leaveLead")}
          submit={t("save")}
          done={t("leaveDone")}
          action={dutyLeaveAction}
          fixed={{ eventId: event.id }}
        >
          <Picker
            name="participationId"
            required
            label={t("person")}
            from={leaders.filter(({ id }) => keeping.has(id))}
          />
          <FieldGroup least={200}>
            {(["from", "to"] as const).map((end) => (
              <DayField
                key={end}
                name={end}
                label={t(`days.${end}`)}
                required
                defaultValue={dayOf(fromMinutes(now), event.zone)}
              />
            ))}
          </FieldGroup>
        </TellingDialog>
      }
    >
      <List
        label={t("leave")}
        empty={t("none")}
        columns={[t("person"), t("day"), { title: t("endLeave"), actions: true }]}
        rows={rows}
      />
    </Panel>
  )
}
