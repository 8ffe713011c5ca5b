"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { OwnerPicker } from "@/components/session/tasks/owner-picker"
import { ActionButton, ActionForm, FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField, TextAreaField, TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { DayAndTimeField } from "@/components/ui/when-field"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, fieldOfInstant } from "@/lib/kernel/zoned"
import type { RotaPage, RotaPerson } from "@/lib/session/shifts/schema/page"
import { addHelpersAction, endAwayAction, helperContactAction, markAwayAction, removeHelperAction } from "../actions"
import { useRotaWords } from "./use-rota-words"

type Props = { page: RotaPage; person: RotaPerson }
const HEADING = "m-0 font-semibold text-base"

/** A helper's times away, their details, and the way off the rota. */
function HelperDialog({ page, person, onClose }: Props & { onClose: () => void }): ReactElement {
  const t = useTranslations("shifts.helpers")
  const form = useTranslations("shifts.form")
  const { period } = useRotaWords(page)
  const { eventId, facts, zone, now } = page
  const { id, name, email, phone, isEditable } = person
  // Somebody on the list may have a seat and other roles, which only an absence passes on.
  const hasAbsence = person.isListed && page.mayRecordAbsence
  const helper = { eventId, participationId: id }
  const first = fieldOfInstant(fromMinutes(now), zone)
  const lastDay = dayOf(fromMinutes(Math.max(now, ...facts.shifts.map(({ to }) => to))), zone)
  const footer = (
    <>
      {facts.helperIds.includes(id) ? null : (
        <ActionButton
          label={t("choose")}
          action={addHelpersAction}
          input={{ eventId, personIds: [id] }}
          onDone={onClose}
        />
      )}
      <ActionButton
        tone="danger"
        label={t("remove")}
        action={removeHelperAction}
        input={helper}
        done={t("removed")}
        onDone={onClose}
      />
    </>
  )
  return (
    <Dialog open onClose={onClose} title={name} lead={[email, phone].filter(Boolean).join(" · ")} footer={footer}>
      <div className="flex flex-col gap-3">
        {hasAbsence ? (
          <div className="border-line-2 border-b pb-3">
            <h3 className={HEADING}>{t("absent")}</h3>
            <p className="mt-1 mb-2 text-ink-2 text-sm">{t("absentLead")}</p>
            <LinkButton href={`/events/${eventId}/change?what=leave&who=${id}`}>{t("absentButton")}</LinkButton>
          </div>
        ) : null}
        <h3 className={HEADING}>{t(hasAbsence ? "unavailable" : "away")}</h3>
        {facts.engagements.get(id)?.map((away) =>
          away.kind === "away" && away.id ? (
            <p key={away.id} className="m-0">
              {period(away)}{" "}
              <ActionButton
                size="sm"
                label={t("endAway")}
                about={period(away)}
                action={endAwayAction}
                input={{ eventId, awayId: away.id }}
              />
            </p>
          ) : null,
        )}
        <ActionForm
          action={markAwayAction}
          fixed={helper}
          submit={t(hasAbsence ? "saveUnavailable" : "saveAway")}
          done={t("awayDone")}
          onDone={onClose}
        >
          <p className="m-0 text-ink-2 text-sm">{t("awayLead")}</p>
          <div className="flex flex-wrap gap-3">
            <DayAndTimeField name="from" label={form("from")} required defaultValue={first} />
            <DayAndTimeField name="to" label={form("to")} required defaultValue={`${lastDay}T23:59`} />
          </div>
        </ActionForm>
        {isEditable ? (
          <>
            <h3 className={`${HEADING} mt-2 border-line-2 border-t pt-3`}>{t("contact")}</h3>
            <ActionForm action={helperContactAction} fixed={helper} submit={form("save")} onDone={onClose}>
              <TextField name="email" type="email" label={t("email")} defaultValue={email} />
              <PhoneField name="phone" label={t("phone")} defaultValue={phone} />
            </ActionForm>
          </>
        ) : null}
      </div>
    </Dialog>
  )
}

function HelperRow({ page, person }: Props): ReactElement {
  const t = useTranslations("shifts.helpers")
  const { hoursWorked } = useRotaWords(page)
  const [isOpen, setOpen] = useState(false)
  const isAway = page.facts.engagements.get(person.id)?.some(({ kind, to }) => kind === "away" && to > page.now)
  return (
    <li className="border-line-2 border-b last:border-b-0">
      <button
        type="button"
        data-person={person.id}
        className="flex min-h-9 w-full cursor-grab items-center gap-2 border-0 bg-transparent px-4 py-1 text-left text-ink text-sm hover:bg-paper-2"
        onClick={() => setOpen(true)}
      >
        <span className="min-w-0 flex-1 break-words">
          {person.name}
          {isAway ? <small className="block text-amber">▲ {t("isAway")}</small> : null}
          {person.isReached ? null : <small className="block text-ink-2">{t("byHand")}</small>}
        </span>
        <span className="text-ink-2">{t("hours", { hours: hoursWorked(person.id) })}</span>
      </button>
      {isOpen ? <HelperDialog {...{ page, person }} onClose={() => setOpen(false)} /> : null}
    </li>
  )
}

export function HelpersPanel({ page }: { page: RotaPage }): ReactElement {
  const t = useTranslations("shifts.helpers")
  const { eventId, people, facts } = page
  const others = people.filter(({ id }) => !facts.helperIds.includes(id))
  const list = (some: readonly RotaPerson[]): ReactElement => (
    <ul className="m-0 list-none p-0">
      {some.map((person) => (
        <HelperRow key={person.id} {...{ page, person }} />
      ))}
    </ul>
  )
  const add = (
    <FormDialog
      size="sm"
      label={t("add")}
      action={addHelpersAction}
      fixed={{ eventId }}
      submit={t("add")}
      done={t("added")}
    >
      <OwnerPicker many eventId={eventId} from={[]} name="personIds[]" label={t("pick")} except={facts.helperIds} />
      {page.otherStaff > 0 ? <CheckField name="allStaff" label={t("allStaff", { count: page.otherStaff })} /> : null}
      <TextAreaField name="lines" label={t("lines")} hint={t("linesHint")} rows={6} />
    </FormDialog>
  )
  return (
    <div className="lg:sticky lg:top-4 lg:max-h-[calc(100vh-2rem)] lg:w-64 lg:shrink-0 lg:overflow-y-auto">
      <Panel title={t("title")} actions={add}>
        <p className="m-0 px-4 py-2 text-ink-2 text-sm">{t(facts.helperIds.length > 0 ? "hint" : "none")}</p>
        {list(people.filter((person) => !others.includes(person)))}
        {others.length > 0 ? (
          <>
            <h3 className="m-0 border-line border-t px-4 pt-2 font-semibold text-sm">{t("others")}</h3>
            {list(others)}
          </>
        ) : null}
      </Panel>
    </div>
  )
}
