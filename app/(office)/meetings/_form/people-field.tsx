"use client"

import { useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { NAMEABLE_PEOPLE } from "@/components/schedule/bookings/people-field"
import { Button } from "@/components/ui/button"
import { CheckField, SelectField, TextAreaField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import { SourceText } from "@/components/workflows/unit-table/source-text"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import type { FormChoices } from "@/lib/workflows/small-meetings/queries/choices"
import type { MeetingPreview } from "@/lib/workflows/small-meetings/queries/preview"
import { chairAmong } from "@/lib/workflows/small-meetings/rules/chair"
import { type MeetingForm, NO_CHAIR } from "@/lib/workflows/small-meetings/schema"
import { useFieldErrors } from "./field-errors"
import { NameQuestions } from "./name-questions"
import type { ChangeForm } from "./use-kept-form"

type Listed = { form: MeetingForm; preview: MeetingPreview; change: ChangeForm }

/** Who comes, in the order in which they are seated, with what else they have at that time. */
function Invitees({ form, preview: { people: all, busy, calls }, change }: Listed) {
  const places = useTranslations("placeholders")
  const t = useTranslations("smallMeetings.people")
  const list = useList()
  const people = all.filter(({ key }) => !form.without.includes(key))
  const { onlineIds = [] } = form
  const isSeated = form.assignsSeats !== false
  const busyCount = people.filter(({ key }) => busy[key]).length
  const chair = chairAmong(people, form.chair)?.key ?? NO_CHAIR
  const asksWhoIsFirst = form.asListed && form.bodyId !== "" && form.names.trim() !== ""
  return (
    <>
      <p role="status" className="m-0 flex flex-wrap items-center gap-x-3">
        <b>{t("count", { count: people.length })}</b>
        {busyCount > 0 ? <span className="text-amber">▲ {t("busyCount", { count: busyCount })}</span> : null}
        {form.without.length > 0 ? (
          <Button size="sm" tone="quiet" onClick={() => change({ without: [] })}>
            {t("bringBack", { count: form.without.length })}
          </Button>
        ) : null}
      </p>
      {people.length === 0 ? null : (
        <>
          <ol className="m-0 max-h-80 list-none divide-y divide-line-2 overflow-y-auto rounded-md border border-line p-0">
            {people.map(({ key, personId, name, unit, post, part, calls: typedCalls }, index) => (
              <li key={key} className="flex items-center gap-2 px-2 py-0.5 text-[14px]">
                <span className="w-6 shrink-0 text-right text-ink-2">{index + 1}</span>
                <span className="min-w-0 flex-1 break-words">
                  <span className="font-medium">{name}</span>{" "}
                  <span className="text-ink-2">
                    {(name === unit ? [post, places("awaitsName")] : [unit, post, personId ? "" : t("isNew")])
                      .filter(Boolean)
                      .join(" ")}
                  </span>
                  {calls[key] ? <b className="font-medium"> {calls[key]}</b> : null}
                  {calls[key] && !typedCalls ? (
                    <Button
                      size="sm"
                      tone="quiet"
                      onClick={() => change({ wholeMeeting: [...(form.wholeMeeting ?? []), key] })}
                    >
                      {t("wholeMeeting")}
                    </Button>
                  ) : null}
                  {busy[key] ? <span className="text-amber"> ▲ {t("busy", { titles: list(busy[key]) })}</span> : null}
                </span>
                {canJoinOnline(form) && form.roomId !== "" ? (
                  <CheckField
                    className="shrink-0"
                    label={t("online")}
                    aria-label={t("onlineOf", { name })}
                    checked={onlineIds.includes(key)}
                    onChange={({ target }) =>
                      change({ onlineIds: target.checked ? [...onlineIds, key] : onlineIds.filter((id) => id !== key) })
                    }
                  />
                ) : null}
                <CheckField
                  className="shrink-0"
                  label={t("observes")}
                  aria-label={t("observesOf", { name })}
                  checked={(form.parts[key] ?? part) === "OBSERVER"}
                  onChange={({ target }) =>
                    change({ parts: { ...form.parts, [key]: target.checked ? "OBSERVER" : "DEPUTY" } })
                  }
                />
                <button
                  type="button"
                  aria-label={t("remove", { name })}
                  onClick={() => change({ without: [...form.without, key] })}
                  className="h-7 w-7 shrink-0 border-0 bg-transparent text-ink-2 hover:text-seal"
                >
                  ×
                </button>
              </li>
            ))}
          </ol>
          <div className="grid items-end gap-3 sm:grid-cols-2">
            <Picker
              label={t("chair")}
              empty={t("noChair")}
              from={people.map(({ key, name, unit, post, searchKey }) => ({ id: key, name, unit, post, searchKey }))}
              value={chair === NO_CHAIR ? [] : [chair]}
              onChange={([person]) => change({ chair: person?.id ?? NO_CHAIR })}
            />
            {isSeated ? (
              <CheckField
                label={t("asListed")}
                checked={form.asListed}
                onChange={({ target }) => change({ asListed: target.checked })}
              />
            ) : null}
            {isSeated && asksWhoIsFirst ? (
              <SelectField
                label={t("first.label")}
                value={form.pastedFirst ? "pasted" : "members"}
                onChange={({ target }) => change({ pastedFirst: target.value === "pasted", chair })}
              >
                <option value="members">{t("first.members")}</option>
                <option value="pasted">{t("first.pasted")}</option>
              </SelectField>
            ) : null}
          </div>
          {isSeated ? (
            <p className="m-0 text-[13px] text-ink-2">
              {t(asksWhoIsFirst || (form.asListed && form.bodyId === "") ? "typedOrder" : "order")}
            </p>
          ) : null}
        </>
      )}
    </>
  )
}

type Props = {
  form: MeetingForm
  bodies: FormChoices["bodies"]
  preview: MeetingPreview | null
  /** Whether `preview` is of the form as it stands. */
  isCurrent: boolean
  error?: string
  change: ChangeForm
}

/** Who comes: a body, picked people and pasted names, in any mixture. */
export function PeopleField({ form, bodies, preview, isCurrent, error, change }: Props) {
  const t = useTranslations("smallMeetings.people")
  const list = useList()
  const { names: callFault } = useFieldErrors(preview?.callFault ?? null)
  const chooseBody = (bodyId: string): void => {
    const body = bodies.find(({ id }) => id === bodyId)
    const isOwnTitle = form.title !== "" && !bodies.some(({ title }) => title === form.title)
    change({
      bodyId,
      title: isOwnTitle ? form.title : (body?.title ?? ""),
      roomId: form.roomId || (body?.roomId ?? ""),
    })
  }
  const pick = (id: string): void =>
    change({ personIds: [...new Set([...form.personIds, id])], without: form.without.filter((key) => key !== id) })
  const isListed = (id: string): boolean =>
    form.without.includes(id) || (preview?.people.some(({ key }) => key === id) ?? true)
  // A pasted list keeps its order unless the box is unticked afterwards.
  const startsOwnList = form.names === ""
  const unavailable = isCurrent ? form.personIds.filter((id) => !isListed(id)) : []
  return (
    <div className="grid gap-3">
      <div className="grid gap-3 sm:grid-cols-2">
        {bodies.length > 0 ? (
          <SelectField label={t("body")} value={form.bodyId} onChange={({ target }) => chooseBody(target.value)}>
            <option value="">{t("noBody")}</option>
            {bodies.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </SelectField>
        ) : null}
        <Picker
          label={t("pick")}
          from={NAMEABLE_PEOPLE}
          value={[]}
          onChange={([person]) => person && pick(person.id)}
        />
      </div>
      {bodies.length > 0 && form.bodyId !== "" ? (
        <CheckField
          label={t("inSeries")}
          checked={form.inSeries}
          onChange={({ target }) => change({ inSeries: target.checked })}
        />
      ) : null}
      <TextAreaField
        label={t("names")}
        hint={t("namesHint")}
        rows={4}
        value={form.names}
        error={error}
        onChange={({ target }) => change({ names: target.value, ...(startsOwnList ? { asListed: true } : {}) })}
      />
      {unavailable.length > 0 ? (
        <Callout
          tone="amber"
          title={t("unavailable", { count: unavailable.length })}
          action={
            <Button size="sm" onClick={() => change({ personIds: form.personIds.filter(isListed) })}>
              {t("dropUnavailable")}
            </Button>
          }
        />
      ) : null}
      {preview ? (
        <>
          <NameQuestions
            questions={preview.questions}
            answers={form.answers}
            onAnswer={(answers) => change({ answers })}
          />
          {preview.paragraph ? (
            <div className="rounded-md border border-line px-3 py-2">
              <SourceText lines={preview.paragraph.source} />
              {preview.paragraph.open > 0 ? (
                <p className="m-0 mt-1 text-amber text-sm">▲ {t("paragraphOpen", { count: preview.paragraph.open })}</p>
              ) : null}
            </div>
          ) : null}
          {preview.unread.length > 0 ? (
            <p className="m-0 break-words text-[13px] text-ink-2">{t("unread", { lines: list(preview.unread) })}</p>
          ) : null}
          {callFault && callFault !== error ? <Callout tone="amber" title={callFault} /> : null}
          <Invitees form={form} preview={preview} change={change} />
        </>
      ) : null}
    </div>
  )
}
