"use client"

import { useLocale, useTranslations } from "next-intl"
import { type FormEvent, type ReactElement, useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { peopleOfEvent } from "@/components/core/directory/use-candidates"
import { useAssembly } from "@/components/core/events/assembly"
import { SelectField, TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { listed } from "@/lib/kernel/listed"
import { AnswerAreas } from "./answer-areas"
import { RequestFields } from "./request-fields"
import { NO_WORDS, Options, TypedFields, typedFor } from "./typed-fields"
import type { ChangeFormProps, Choices, Saving } from "./types"

type Props = ChangeFormProps &
  Saving & {
    /** The address with the choices that the server has not answered yet. */
    wanted: ChangeFormProps["address"]
    /** Puts these fields into the address. */
    onShow: (fields: Record<string, string>) => void
    onChoose: (choices: Partial<Choices>) => void
  }

/** What is asked of a change to somebody who is on the list. */
export function PersonFields(props: Props): ReactElement {
  const { eventId, zone, needsApprover, what, wanted, person, absence, scopes, groups, footer, onShow, onSave } = props
  const t = useTranslations("lateChange")
  const locale = useLocale()
  const assembly = useAssembly()
  const [words, setWords] = useState(NO_WORDS)
  const [rank, setRank] = useState(wanted.rank ?? "")
  const [groupId, setGroupId] = useState(wanted.groupId ?? "")
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    onSave({ rank, groupId, ...typedFor(what, words), ...absence?.substitute })
  }
  const offers = absence?.offers.length ? (
    <div className="col-span-full overflow-hidden rounded-lg border border-line">
      <p className="m-0 border-line-2 border-b px-4 py-2 text-[14px] text-ink-2">{t("atOnce.lead")}</p>
      <AnswerAreas
        answers={absence.offers}
        onChoose={(key, value) => props.onChoose({ answers: { ...props.choices.answers, [key]: value } })}
      />
    </div>
  ) : null
  const partners = (
    [
      ["guestsFollow", absence?.guests ?? []],
      ["partnersStay", absence?.partners ?? []],
    ] as const
  )
    .filter(([, names]) => names.length > 0)
    .map(([key, names]) => (
      <div key={key} className="col-span-full">
        <Callout tone="amber" title={t(key, { names: listed(names, locale) })} />
      </div>
    ))
  if (person && absence?.request)
    return (
      <form className="grid gap-3" onSubmit={submit}>
        <RequestFields
          {...{ eventId, zone, words }}
          name={person.name}
          request={absence.request}
          substitute={absence.substitute}
          onWords={setWords}
        />
        {partners}
        {offers}
        {footer(true)}
      </form>
    )
  const { bar, isOnLeave, substitute, meetings = [] } = absence ?? {}
  const approved = substitute
    ? t("substitute.approved", { ...substitute, hasPost: String(substitute.post !== "") })
    : t("onLeave")
  const settled = bar ? t(`barred.${bar}`) : isOnLeave ? approved : null
  return (
    <form className="grid items-start gap-3 sm:grid-cols-2 lg:grid-cols-4" onSubmit={submit}>
      <Picker
        label={t("who")}
        from={peopleOfEvent(eventId)}
        searches
        autoFocus={!person}
        given={[person && { id: person.id, name: person.name, unit: person.group }]}
        onChange={([chosen]) => onShow({ who: chosen?.id ?? "" })}
      />
      {what === "leave" || what === "substitute" ? (
        <SelectField
          label={t("scope")}
          value={wanted.scope ?? "event"}
          onChange={(event) => onShow({ scope: event.target.value })}
        >
          <Options choices={scopes} />
          <Options
            choices={meetings.map(({ meetingId, title }) => ({ value: `meeting:${meetingId}`, label: title }))}
          />
        </SelectField>
      ) : null}
      {what === "delegation" ? (
        <SelectField
          required
          label={t("newGroup", { assembly })}
          value={groupId}
          onChange={(event) => setGroupId(event.target.value)}
        >
          <option value="">—</option>
          <Options choices={groups} />
        </SelectField>
      ) : null}
      {what === "rank" ? (
        <TextField
          required
          type="number"
          min={1}
          max={9999}
          label={t("rank")}
          value={rank}
          onChange={({ target }) => setRank(target.value)}
        />
      ) : null}
      {settled ? (
        <p className="m-0 self-center text-ink-2 sm:col-span-2">{settled}</p>
      ) : (
        <TypedFields {...{ eventId, needsApprover, what, words }} onChange={setWords} />
      )}
      {partners}
      {offers}
      <div className="col-span-full">{footer(person !== null && !props.isUnknown)}</div>
    </form>
  )
}
