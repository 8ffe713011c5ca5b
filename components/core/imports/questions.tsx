"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, type ReactNode, useId, useState } from "react"
import { Button } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { inputClass } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { PreviewForm } from "@/components/ui/preview-scope"
import type { ImporterWords } from "@/lib/core/imports/rules/wording"
import { joinChosen, type Preview, type Question, splitChosen, TYPED } from "@/lib/core/imports/schema/preview"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Answering } from "./use-importer"
import { useImporterWords } from "./use-words"

const LINE = "flex flex-wrap items-center gap-x-3 gap-y-2 border-line-2 border-b px-4 py-2.5 last:border-b-0"
const CHOICES = "m-0 flex min-w-0 flex-wrap gap-2 border-0 p-0"
export const PRESSED = "!border-ink !bg-ink !text-white"
const MARK = "inline-flex h-6 w-6 shrink-0 items-center justify-center rounded-full text-[13px]"

/** The questions that the user answers in this preview, in the order of their numbers. */
export const askedOf = ({ questions }: Pick<Preview, "questions">): Question[] =>
  questions.filter(({ by }) => by === null || by === "user")

type Props = { question: Question; words: ImporterWords; answering: Answering }

function SingleChoice({
  question,
  words,
  answering: { answer, busy },
  labelledBy,
}: Props & { labelledBy: string }): ReactNode {
  const t = useTranslations("importer")
  const typed = question.answer?.startsWith(TYPED) ? question.answer.slice(TYPED.length) : ""
  const send = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    answer(question.key, TYPED + String(new FormData(event.currentTarget).get("typed")).trim())
  }
  return (
    <fieldset aria-labelledby={labelledBy} className={CHOICES}>
      {question.options.map(({ id, label }) => (
        <Button
          key={id}
          size="sm"
          disabled={busy}
          aria-pressed={id === question.answer}
          className={id === question.answer ? PRESSED : undefined}
          onClick={() => answer(question.key, id)}
        >
          {words.shown(label)}
        </Button>
      ))}
      {question.typed ? (
        <PreviewForm key={question.answer} className="flex gap-2" onSubmit={send}>
          <input
            name="typed"
            aria-label={t("forAll")}
            placeholder={t("forAll")}
            defaultValue={typed}
            required
            maxLength={100}
            className={`${inputClass} !w-44`}
          />
          <Button size="sm" type="submit" disabled={busy}>
            {t("take")}
          </Button>
        </PreviewForm>
      ) : null}
    </fieldset>
  )
}

function MultipleChoice({
  question,
  words,
  answering: { answer, busy },
  labelledBy,
}: Props & { labelledBy: string }): ReactNode {
  const t = useTranslations("importer")
  const chosen = question.answer === null ? null : splitChosen(question.answer)
  const toggle = (id: string): string[] =>
    chosen?.includes(id) ? chosen.filter((other) => other !== id) : [...(chosen ?? []), id]
  const choices = [
    ...question.options.map(({ id, label }) => ({
      text: words.shown(label),
      isOn: chosen?.includes(id) === true,
      next: toggle(id),
    })),
    { text: t("options.none"), isOn: chosen?.length === 0, next: [] },
  ]
  return (
    <fieldset aria-labelledby={labelledBy} className={CHOICES}>
      {choices.map(({ text, isOn, next }) => (
        <Button
          key={text}
          size="sm"
          disabled={busy}
          aria-pressed={isOn}
          className={isOn ? PRESSED : undefined}
          onClick={() => answer(question.key, joinChosen(next))}
        >
          {text}
        </Button>
      ))}
    </fieldset>
  )
}

const Options = (props: Props & { labelledBy: string }): ReactNode =>
  props.question.multiple ? <MultipleChoice {...props} /> : <SingleChoice {...props} />

function Asked({ number, ...props }: Props & { number: number }): ReactNode {
  const { question, words } = props
  const id = useId()
  return (
    <li className={LINE}>
      <span className={classNames(MARK, "text-white", question.answer === null ? "bg-amber" : "bg-ink-2")}>
        {number}
      </span>
      <div className="min-w-0 flex-1 basis-60">
        <p id={id} className="m-0 break-words font-semibold">
          {words.question(question, "title")}
        </p>
        <p className="m-0 break-words text-[14px] text-ink-2">{words.grounds(question)}</p>
      </div>
      <Options {...props} labelledBy={id} />
    </li>
  )
}

/** What was assumed, or taken from an earlier import. */
function Stated(props: Props): ReactNode {
  const { question, words } = props
  const t = useTranslations("importer")
  const id = useId()
  const [isOpen, open] = useState(false)
  return (
    <li className={LINE}>
      <span aria-hidden="true" className={classNames(MARK, "text-ink-2")}>
        i
      </span>
      <p id={id} className="m-0 min-w-0 flex-1 basis-60 break-words text-[14px] text-ink-2">
        {question.by === "memory"
          ? t("asBefore", { question: words.question(question, "title"), answer: words.answer(question) })
          : words.question(question, "assumed")}
      </p>
      {isOpen ? <Options {...props} labelledBy={id} /> : null}
      <Button tone="quiet" size="sm" aria-describedby={id} aria-expanded={isOpen} onClick={() => open(!isOpen)}>
        {t("change")}
      </Button>
    </li>
  )
}

/** The notes that leave the user something to do after the import. */
const WARNINGS: readonly string[] = ["people_withdrawn_kept"]

const Note = ({ text, isWarning }: { text: string; isWarning: boolean }): ReactNode => (
  <li className={LINE}>
    <span aria-hidden="true" className={classNames(MARK, isWarning ? "bg-amber text-white" : "text-ink-2")}>
      {isWarning ? "!" : "i"}
    </span>
    <span className={classNames("min-w-0 flex-1 break-words", isWarning ? "font-semibold" : "text-[14px] text-ink-2")}>
      {text}
    </span>
  </li>
)

/** All that the file leaves open, in this order: questions, assumptions, notes, and answers from earlier imports. */
export function Questions({ preview, answering }: { preview: Preview; answering: Answering }): ReactNode {
  const t = useTranslations("importer")
  const words = useImporterWords(preview.words)
  const asked = askedOf(preview)
  const stated = (by: Question["by"]): ReactNode =>
    // What is said of one column stands together.
    [...groupedBy(preview.questions, ({ data, key }) => data?.heading ?? key).values()]
      .flat()
      .filter((question) => question.by === by)
      .map((question) => <Stated key={question.key} question={question} words={words} answering={answering} />)
  if (preview.questions.length + preview.notes.length === 0) return null
  return (
    <Panel
      title={t(asked.length > 0 ? "questions" : "assumptions")}
      aside={asked.length > 0 ? t("questionsLead") : null}
    >
      <ul className="m-0 list-none p-0">
        {asked.map((question, at) => (
          <Asked key={question.key} number={at + 1} {...{ question, words, answering }} />
        ))}
        {stated("assumption")}
        {preview.notes.map((note) => (
          <Note key={JSON.stringify(note)} text={words.note(note)} isWarning={WARNINGS.includes(note.code)} />
        ))}
        {stated("memory")}
      </ul>
    </Panel>
  )
}
