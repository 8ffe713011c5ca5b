"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, type ReactElement, useRef, useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { Segmented } from "@/components/ui/segmented"
import { useToast } from "@/components/ui/toasts"
import { useAction } from "@/components/ui/use-action"
import { FIELDS, NAME_LIMIT } from "@/lib/core/people/schema/fields"
import { findAtDesk } from "@/lib/day/attendance/rules/desk"
import type { DeskLine } from "@/lib/day/attendance/schema/desk"
import { deskCheckInAction, walkInAction } from "./actions"

const SHOWN = 100
const VIEWS = {
  all: () => true,
  awaited: ({ cameAt, unexpected }: DeskLine) => cameAt === "" && !unexpected,
  came: ({ cameAt }: DeskLine) => cameAt !== "",
} as const
type View = keyof typeof VIEWS

type RowProps = {
  line: DeskLine
  lines: readonly DeskLine[]
  turn: (people: readonly DeskLine[], isHere: boolean) => void
}

function Row({ line, lines, turn }: RowProps): ReactElement {
  const t = useTranslations("attendance.desk")
  const { id, name, unit, guestOfId, days, sessions, unexpected, cameAt, isAtDesk } = line
  const host = lines.find((other) => other.id === guestOfId)
  const guests = lines.filter((other) => other.guestOfId === id && VIEWS.awaited(other))
  const button = (label: string, people: readonly DeskLine[], isHere: boolean): ReactElement => (
    <Button
      size="sm"
      tone={isHere ? "plain" : "quiet"}
      aria-label={`${label} · ${name}`}
      onClick={() => turn(people, isHere)}
    >
      {label}
    </Button>
  )
  return (
    <li className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-t px-4 py-2">
      <span className="min-w-0 flex-1 basis-56 break-words">
        <b className="font-semibold">{name}</b>
        <span className="block text-ink-2 text-sm">
          {[host && t("guestOf", { name: host.name }), unit, days].filter(Boolean).join(" · ")}
        </span>
      </span>
      <span className="min-w-0 flex-1 basis-56 whitespace-pre-line break-words text-sm">{sessions.join("\n")}</span>
      <span className="flex flex-wrap items-center gap-2 sm:w-72 sm:justify-end">
        {unexpected ? <Badge tone="amber">{t(`unexpected.${unexpected}`)}</Badge> : null}
        {cameAt ? <Badge tone="pine">{t(isAtDesk ? "cameAt" : "cameToSession", { time: cameAt })}</Badge> : null}
        {cameAt === "" && guests.length > 0
          ? button(t("withGuests", { count: guests.length }), [line, ...guests], true)
          : null}
        {cameAt === "" ? button(t("checkIn"), [line], true) : null}
        {isAtDesk ? button(t("takeBack"), [line], false) : null}
      </span>
    </li>
  )
}

/** Finds people while their name is typed or their badge is scanned. Enter checks in the only match, if that is expected. */
export function DeskList({
  eventId,
  day,
  lines,
}: {
  eventId: string
  day: string
  lines: readonly DeskLine[]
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
    if (only && found.length === 1 && query !== "" && VIEWS.awaited(only)) void turn([only], true)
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
        </FormDialog>
      </div>
      <ul className="m-0 list-none p-0">
        {found.slice(0, SHOWN).map((line) => (
          <Row key={line.id} {...{ line, lines, turn }} />
        ))}
      </ul>
      <p aria-live="polite" className="m-0 border-line-2 border-t px-4 py-3 text-ink-2 text-sm">
        {found.length > SHOWN ? t("more", { shown: SHOWN, count: found.length }) : t("found", { count: found.length })}
      </p>
    </Panel>
  )
}
