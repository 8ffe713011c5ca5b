"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, type ReactElement, useRef, useState } from "react"
import { paperAddress } from "@/components/session/documents/paper-address"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { Segmented } from "@/components/ui/segmented"
import { useToast } from "@/components/ui/toasts"
import { useAction } from "@/components/ui/use-action"
import { FIELDS, NAME_LIMIT } from "@/lib/core/people/schema/fields"
import { findAtDesk, isAwaited } from "@/lib/day/attendance/rules/desk"
import type { DeskLine, WalkInOffer } from "@/lib/day/attendance/schema/desk"
import { deskCheckInAction, walkInAction } from "./actions"
import { DeskRow } from "./desk-row"

const SHOWN = 100
const VIEWS = {
  all: () => true,
  awaited: (line: DeskLine) => !line.isHelper && isAwaited(line),
  came: ({ cameAt, isHelper }: DeskLine) => !isHelper && cameAt !== "",
} as const
type View = keyof typeof VIEWS

function WalkInChoices({ choices, reachedLimit }: WalkInOffer): ReactElement {
  const t = useTranslations("attendance.desk.walkIn")
  return (
    <>
      {choices.map(({ id, label, options }) => (
        <SelectField key={id} name={`answers.${id}[]`} label={label}>
          <option value="">{t("noChoice")}</option>
          {options.map((option) => (
            <option key={option.id} value={option.id}>
              {[option.label, option.note].filter(Boolean).join(" · ")}
            </option>
          ))}
        </SelectField>
      ))}
      {reachedLimit === null ? null : (
        <CheckField name="isBeyondLimit" label={t("beyondLimit", { places: reachedLimit })} />
      )}
    </>
  )
}

/** Finds people while their name is typed or their badge is scanned. Enter checks in the only match, if that is expected. */
export function DeskList({
  eventId,
  day,
  lines,
  offer,
  printsBadges,
}: {
  eventId: string
  day: string
  lines: readonly DeskLine[]
  offer: WalkInOffer
  printsBadges: boolean
}): ReactElement {
  const t = useTranslations("attendance.desk")
  const tell = useToast()
  const form = useRef<HTMLFormElement>(null)
  const [query, setQuery] = useState("")
  const [view, setView] = useState<View>("all")
  const { run } = useAction(deskCheckInAction, {})
  const found = findAtDesk(query === "" ? lines.filter(VIEWS[view]) : lines, query)
  // The result stays in view for its table, and the next name or scan replaces the selected text.
  const selectQuery = (): void => {
    if (query !== "") form.current?.querySelector("input")?.select()
  }
  const turn = async (people: readonly DeskLine[], isHere: boolean): Promise<void> => {
    selectQuery()
    const outcome = await run({ eventId, day, ids: people.map(({ id }) => id), isHere })
    if (outcome?.ok) tell(t(isHere ? "done" : "takenBack", { names: people.map(({ name }) => name).join(", ") }))
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    const [only] = found
    if (only && found.length === 1 && query !== "" && isAwaited(only)) void turn([only], true)
    else selectQuery()
  }
  return (
    <Panel>
      <div className="flex flex-wrap items-end gap-3 px-4 py-3">
        <form ref={form} onSubmit={submit} className="min-w-0 flex-1 basis-64">
          <TextField
            type="search"
            label={t("search")}
            value={query}
            onChange={({ target }) => setQuery(target.value)}
            autoFocus
            autoComplete="off"
          />
        </form>
        <Segmented
          label={t("show")}
          value={view}
          options={(["all", "awaited", "came"] as const).map((value) => ({ value, label: t(`views.${value}`) }))}
          onChange={(value) => {
            setView(value)
            setQuery("")
          }}
        />
        <FormDialog
          label={t("walkIn.open")}
          lead={t("walkIn.lead")}
          action={walkInAction}
          fixed={{ eventId, day }}
          submit={t("walkIn.send")}
          done={t("walkIn.done")}
          onDone={({ name }) => setQuery(name)}
        >
          <TextField
            name="name"
            label={t("walkIn.name")}
            required
            maxLength={NAME_LIMIT}
            defaultValue={found.length === 0 ? query : ""}
          />
          <TextField name="unit" label={t("walkIn.unit")} maxLength={FIELDS.unit.limit} />
          <TextField name="email" type="email" label={t("walkIn.email")} maxLength={FIELDS.email.limit} />
          <WalkInChoices {...offer} />
        </FormDialog>
      </div>
      <ul className="m-0 list-none p-0">
        {found.slice(0, SHOWN).map((line) => (
          <DeskRow
            key={line.id}
            {...{ line, lines, turn }}
            badge={printsBadges ? paperAddress(eventId, "attendance", { paper: "badges", person: line.id }) : undefined}
          />
        ))}
      </ul>
      <p aria-live="polite" className="m-0 border-line-2 border-t px-4 py-3 text-ink-2 text-sm">
        {found.length > SHOWN ? t("more", { shown: SHOWN, count: found.length }) : t("found", { count: found.length })}
      </p>
    </Panel>
  )
}
