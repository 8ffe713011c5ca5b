"use client"

import { useLocale, useTranslations } from "next-intl"
import { KEEP, OMIT, type Question, type Shown, TYPED } from "@/lib/core/imports/schema/preview"
import { listed } from "@/lib/kernel/listed"
import { messageOfData } from "@/lib/kernel/sentence"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import { useProblemWords } from "../import-wizard/problem-words"

export type ImporterWords = {
  shown(value: Shown): string
  /** The label of a field, or what else is done with a column. */
  use(use: string): string
  answer(question: Question): string
  question(question: Question, part: "title" | "detail" | "assumed"): string
  problem(problem: CellProblem): string
}

/** The words for a preview. `fields`: each field's label is the message `<fields>.<field>`. */
export function useImporterWords(fields: string): ImporterWords {
  const all = useTranslations()
  const t = useTranslations("importer")
  const labelled = useTranslations("import")
  const problemText = useProblemWords()
  const locale = useLocale()
  const days = new Intl.DateTimeFormat(locale, { dateStyle: "long", timeZone: "UTC" })
  const shown = (value: Shown): string =>
    typeof value === "string"
      ? value
      : "day" in value
        ? days.format(new Date(value.day))
        : messageOfData(all, value.word)
  const use = (key: string): string =>
    key === KEEP ? t("options.keep") : key === OMIT ? t("options.omit") : shown({ word: `${fields}.${key}` })
  const answer = ({ answer: given, options }: Question): string =>
    shown(options.find(({ id }) => id === given)?.label ?? given?.slice(TYPED.length) ?? "")
  return {
    shown,
    use,
    answer,
    question(question, part) {
      const values = Object.entries(question.data ?? {}).map(([name, value]) => [
        name,
        typeof value === "number"
          ? value
          : typeof value === "object" && "list" in value
            ? listed(value.list, locale)
            : shown(value),
      ])
      const { count, code } = question
      return messageOfData(t, `asks.${code}.${part}`, {
        ...Object.fromEntries(values),
        count,
        answer: answer(question),
        id: question.answer,
      })
    },
    problem: (problem) =>
      problem.field
        ? labelled("labelled", { field: use(problem.field), text: problemText(problem) })
        : problemText(problem),
  }
}
