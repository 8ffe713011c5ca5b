"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import {
  GUEST_LIST_LIMITS,
  mayNameSessions,
  QUESTION_KINDS,
  type Question,
  type QuestionInput,
  YES,
} from "@/lib/core/guest-list/schema"
import { saveQuestionAction } from "./actions"

type Session = { readonly id: string; readonly title: string; readonly label: string }
type Props = { eventId: string; question?: Question; sessions: readonly Session[] }
type Row = QuestionInput["options"][number] & { readonly key: number }

const blankRow = (key: number): Row => ({ key, id: null, label: "", places: null, meetingIds: [] })

const rowsOf = (question?: Question): Row[] =>
  question?.options.map(({ sessions, ...option }, key) => ({
    ...option,
    key,
    meetingIds: sessions.map(({ id }) => id),
  })) ?? [blankRow(0), blankRow(1)]

const sessionOptions = (sessions: readonly Session[]): ReactElement[] =>
  sessions.map(({ id, label }) => (
    <option key={id} value={id}>
      {label}
    </option>
  ))

type OptionProps = {
  row: Row
  number: number
  kind: Question["kind"]
  sessions: readonly Session[]
  onChange: (part: Partial<Row>) => void
  onRemove: () => void
}

function OptionFields({ row, number, kind, sessions, onChange, onRemove }: OptionProps): ReactElement {
  const t = useTranslations("guestList")
  const isYesNo = kind === "YES_NO"
  const link = (id: string): void =>
    onChange({
      meetingIds: id === "" ? [] : [id, ...row.meetingIds.slice(1).filter((other) => other !== id)],
      label: row.label || (sessions.find((session) => session.id === id)?.title ?? ""),
    })
  return (
    <fieldset
      aria-label={t("question.option", { number })}
      className="m-0 flex min-w-0 flex-wrap items-end gap-2 border-0 p-0"
    >
      {mayNameSessions(kind) ? (
        <SelectField
          className="min-w-48 flex-1"
          label={t(isYesNo ? "question.sessionOfYes" : "question.session")}
          value={row.meetingIds[0] ?? ""}
          onChange={({ target }) => link(target.value)}
        >
          <option value="">{t("question.noSession")}</option>
          {sessionOptions(sessions)}
        </SelectField>
      ) : null}
      {isYesNo ? null : (
        <TextField
          className="min-w-40 flex-1"
          label={t("question.option", { number })}
          required={row.id !== null}
          maxLength={GUEST_LIST_LIMITS.label}
          value={row.label}
          onChange={({ target }) => onChange({ label: target.value })}
        />
      )}
      <TextField
        className="w-24"
        type="number"
        min={0}
        max={100_000}
        label={t("question.places")}
        value={row.places ?? ""}
        onChange={({ target }) => onChange({ places: target.value === "" ? null : Number(target.value) })}
      />
      {isYesNo ? null : (
        <Button tone="quiet" onClick={onRemove}>
          {t("question.removeOption")}
        </Button>
      )}
    </fieldset>
  )
}

function QuestionForm({ eventId, question, sessions, onDone }: Props & { onDone: () => void }): ReactElement {
  const t = useTranslations("guestList")
  const refusalWords = useRefusalWords()
  const [own, setOwn] = useState({
    label: question?.label ?? "",
    kind: question?.kind ?? "CHOICE",
    isAsked: question?.isAsked ?? true,
    servedAtId: question?.servedAt?.id ?? null,
  })
  const [rows, setRows] = useState(() => rowsOf(question))
  const { run, busy, refusal } = useAction(saveQuestionAction, { quiet: true, onDone })
  const isYesNo = own.kind === "YES_NO"
  const shown = own.kind === "TEXT" ? [] : isYesNo ? rows.slice(0, 1) : rows
  const options = shown
    .map((row) => (isYesNo ? { ...row, label: YES } : row))
    .filter(({ id, label }) => id !== null || label.trim() !== "")
  return (
    <form
      className="grid gap-3"
      onSubmit={(event) => {
        event.preventDefault()
        void run({ eventId, id: question?.id ?? null, ...own, options })
      }}
    >
      <TextField
        label={t("question.label")}
        required
        maxLength={GUEST_LIST_LIMITS.label}
        value={own.label}
        onChange={({ target }) => setOwn({ ...own, label: target.value })}
      />
      <SelectField
        label={t("question.kind")}
        disabled={question !== undefined}
        value={own.kind}
        onChange={({ target }) =>
          setOwn({ ...own, kind: QUESTION_KINDS.find((kind) => kind === target.value) ?? own.kind })
        }
      >
        {QUESTION_KINDS.map((kind) => (
          <option key={kind} value={kind}>
            {t(`kinds.${kind}`)}
          </option>
        ))}
      </SelectField>
      {own.kind === "MEAL" ? (
        <SelectField
          label={t("question.servedAt")}
          value={own.servedAtId ?? ""}
          onChange={({ target }) => setOwn({ ...own, servedAtId: target.value || null })}
        >
          <option value="">{t("question.everyMeal")}</option>
          {sessionOptions(sessions)}
        </SelectField>
      ) : null}
      {shown.map((row, at) => (
        <OptionFields
          key={row.key}
          {...{ row, sessions }}
          number={at + 1}
          kind={own.kind}
          onChange={(part) => setRows(rows.map((other) => (other === row ? { ...row, ...part } : other)))}
          onRemove={() => setRows(rows.filter((other) => other !== row))}
        />
      ))}
      {isYesNo || own.kind === "TEXT" || rows.length >= GUEST_LIST_LIMITS.options ? null : (
        <div>
          <Button
            size="sm"
            onClick={() => setRows([...rows, blankRow(Math.max(0, ...rows.map(({ key }) => key)) + 1)])}
          >
            {t("question.addOption")}
          </Button>
        </div>
      )}
      {question?.options.some(({ id }) => !isYesNo && rows.every((row) => row.id !== id)) ? (
        <Callout tone="amber" title={t("question.losesAnswers")} />
      ) : null}
      <CheckField
        label={t("question.isAsked")}
        checked={own.isAsked}
        onChange={({ target }) => setOwn({ ...own, isAsked: target.checked })}
      />
      {refusal ? <Callout tone="seal" title={refusalWords(refusal)} /> : null}
      <div>
        <Button type="submit" tone="primary" busy={busy}>
          {t("save")}
        </Button>
      </div>
    </form>
  )
}

/** Adds a question, or edits one. */
export function QuestionDialog(props: Props): ReactElement {
  const t = useTranslations("guestList")
  const [open, setOpen] = useState(false)
  const label = t(props.question ? "question.edit" : "question.add")
  return (
    <>
      <Button
        size="sm"
        aria-label={props.question && `${label} · ${props.question.label}`}
        onClick={() => setOpen(true)}
      >
        {label}
      </Button>
      <Dialog wide open={open} onClose={() => setOpen(false)} title={label} lead={t("question.lead")}>
        {open ? <QuestionForm {...props} onDone={() => setOpen(false)} /> : null}
      </Dialog>
    </>
  )
}
