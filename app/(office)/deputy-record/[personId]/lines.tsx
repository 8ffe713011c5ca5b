import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { CheckField, TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import type { DeputyRecord } from "@/lib/deputies/deputy-record/queries/records"
import { standingLines } from "@/lib/deputies/deputy-record/rules/figures"
import { lineTitle } from "@/lib/deputies/deputy-record/rules/words"
import type { Entry, Figure, RecordLine } from "@/lib/deputies/deputy-record/schema/record"
import { NameLink } from "../../directory/_components/frame"
import {
  changeRecordEntryAction,
  confirmRecordEntryAction,
  deleteRecordEntryAction,
  restoreRecordLineAction,
  returnRecordEntryAction,
  strikeRecordLineAction,
} from "../actions"
import { EntryFields } from "../entry-fields"

type RowProps = {
  day: string
  figure: Figure
  title: ReactNode
  notes: readonly (string | false | undefined)[]
  children: ReactNode
}

function Row({ day, figure, title, notes, children }: RowProps) {
  const t = useTranslations("deputyRecord")
  return (
    <li className="flex flex-wrap items-baseline gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2 last:border-b-0">
      <span className="text-ink-2">{day}</span>
      <Badge tone={figure === "absent" ? "amber" : "neutral"}>{t(`figure.${figure}`)}</Badge>
      <div className="min-w-0 flex-1 basis-56 break-words">
        {title}
        {notes.map((note) =>
          note ? (
            <p key={note} className="m-0 whitespace-pre-line text-ink-2 text-sm">
              {note}
            </p>
          ) : null,
        )}
      </div>
      <div className="flex flex-wrap gap-1">{children}</div>
    </li>
  )
}

/** `others`: how many other deputies have the same entry. */
function EntryRow({
  entry,
  record: { year, today },
  others = 0,
}: {
  entry: Entry
  record: DeputyRecord
  others?: number
}) {
  const t = useTranslations("deputyRecord")
  const { title, state, byDeputy, decidedBy: name, reason } = entry
  const fixed = { entryId: entry.id, revision: entry.revision }
  const quiet = { size: "sm", tone: "quiet", about: title } as const
  const forAll = others > 0 ? <CheckField name="forAll" label={t("entry.forAll", { count: others })} /> : null
  const standing =
    state === "returned"
      ? t("entry.returnedFor", { reason })
      : state === "confirmed" && t(byDeputy ? "entry.confirmedBy" : "entry.enteredBy", { name })
  return (
    <Row
      day={entry.day}
      figure={entry.kind}
      title={title}
      notes={[entry.note, [standing, entry.withheld && t("entry.isWithheld")].filter(Boolean).join(" · ")]}
    >
      {state === "confirmed" ? null : (
        <ActionButton
          size="sm"
          tone={state === "reported" ? "primary" : "plain"}
          about={title}
          label={t("entry.confirm")}
          done={t("entry.confirmed", { day: entry.day })}
          action={confirmRecordEntryAction}
          input={fixed}
        />
      )}
      {byDeputy && state !== "returned" ? (
        <FormDialog
          {...quiet}
          label={t("entry.return")}
          lead={t("entry.returnLead")}
          submit={t("entry.return")}
          action={returnRecordEntryAction}
          fixed={fixed}
        >
          <TextField name="reason" label={t("reason")} required minLength={2} maxLength={200} />
        </FormDialog>
      ) : null}
      <FormDialog
        {...quiet}
        label={t("change")}
        submit={t("save")}
        done={t("saved")}
        action={changeRecordEntryAction}
        fixed={fixed}
      >
        <EntryFields entry={entry} year={year} today={today} />
        {forAll}
      </FormDialog>
      <FormDialog
        {...quiet}
        label={t("delete")}
        lead={t("entry.deleteLead")}
        submit={t("delete")}
        action={deleteRecordEntryAction}
        fixed={fixed}
      >
        {forAll}
      </FormDialog>
    </Row>
  )
}

/** A line that is taken from elsewhere. It is corrected there, or struck out here. */
function TakenRow({ line }: { line: RecordLine }) {
  const t = useTranslations("deputyRecord")
  const title = lineTitle(line, t)
  const { struckFor, path } = line
  const fixed = { personId: line.personId, lineKey: line.key }
  const quiet = { size: "sm", tone: "quiet", about: `${line.day} ${title}` } as const
  const shown = struckFor ? <s>{title}</s> : path ? <NameLink href={path}>{title}</NameLink> : title
  return (
    <Row
      day={line.day}
      figure={line.figure}
      title={shown}
      notes={[struckFor && t("struck.for", { reason: struckFor })]}
    >
      {struckFor ? (
        <ActionButton {...quiet} label={t("struck.restore")} action={restoreRecordLineAction} input={fixed} />
      ) : (
        <FormDialog
          {...quiet}
          label={t("struck.strike")}
          lead={t("struck.lead")}
          submit={t("struck.strike")}
          action={strikeRecordLineAction}
          fixed={fixed}
        >
          <TextField name="reason" label={t("reason")} required minLength={2} maxLength={200} />
        </FormDialog>
      )}
    </Row>
  )
}

const LIST = "m-0 list-none p-0"

export function LinesPanel({ record, others }: { record: DeputyRecord; others: ReadonlyMap<string, number> }) {
  const t = useTranslations("deputyRecord")
  return (
    <Panel title={t("details")} aside={standingLines(record.lines).length}>
      {record.lines.length === 0 ? (
        <p className="m-0 p-4 text-ink-2">{t("emptyBody")}</p>
      ) : (
        <ul className={LIST}>
          {record.lines.map((line) =>
            line.entry ? (
              <EntryRow key={line.key} entry={line.entry} record={record} others={others.get(line.entry.id)} />
            ) : (
              <TakenRow key={line.key} line={line} />
            ),
          )}
        </ul>
      )}
    </Panel>
  )
}

/** What the deputy has reported, in any year, and is not part of the record yet. */
export function UnconfirmedPanel({ record }: { record: DeputyRecord }) {
  const t = useTranslations("deputyRecord")
  if (record.unconfirmed.length === 0) return null
  return (
    <Panel title={t("entry.unconfirmed")} aside={t("entry.unconfirmedLead")}>
      <ul className={LIST}>
        {record.unconfirmed.map((entry) => (
          <EntryRow key={entry.id} entry={entry} record={record} />
        ))}
      </ul>
    </Panel>
  )
}
