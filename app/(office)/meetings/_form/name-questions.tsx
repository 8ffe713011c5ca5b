"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { AS_NEW, LEFT_OUT } from "@/lib/workflows/small-meetings/schema"
import type { NameQuestion } from "@/lib/workflows/small-meetings/schema/people"

type Props = {
  questions: readonly NameQuestion[]
  answers: Record<string, string>
  onAnswer: (answers: Record<string, string>) => void
}

/** Pasted names that match nobody or several people, each with what it can stand for. Those that are settled are folded away. */
export function NameQuestions({ questions, answers, onAnswer }: Props) {
  const t = useTranslations("smallMeetings.questions")
  const answerTo = ({ key, answer, candidates, mayBeNew }: NameQuestion): string => {
    const given = answers[key] ?? answer
    const fits =
      given === LEFT_OUT || (mayBeNew && given === AS_NEW) || candidates.some(({ personId }) => personId === given)
    return fits ? given : ""
  }
  const open = questions.filter((question) => answerTo(question) === "")
  const settled = questions.filter((question) => answerTo(question) !== "")
  const unknown = open.filter(({ reason }) => reason === "unknown")
  const row = (question: NameQuestion) => {
    const { key, name, reason, candidates, mayBeNew } = question
    const options = [
      ...candidates.map(({ personId, name: known, unit, post }, index) => [
        personId,
        [known !== name && known, unit, post].filter(Boolean).join(" ") || t("namesake", { number: index + 1 }),
      ]),
      ...(mayBeNew ? [[AS_NEW, t(reason === "unit" ? "asNewUnit" : "asNew")]] : []),
      ...(reason === "account" ? [] : [[LEFT_OUT, t("leaveOut")]]),
    ]
    return (
      <li key={key} className="border-line-2 border-t py-1.5">
        <fieldset aria-label={name} className="m-0 flex min-w-0 flex-wrap items-center gap-x-2 gap-y-1 border-0 p-0">
          <span className="min-w-0 flex-1 basis-40 break-words">
            <b>{name}</b> <span className="text-[13px] text-ink-2">{t(`reason.${reason}`)}</span>
          </span>
          {options.map(([value = "", label]) => (
            <Button
              key={value}
              size="sm"
              className="max-w-full overflow-hidden"
              tone={answerTo(question) === value ? "danger" : "plain"}
              aria-pressed={answerTo(question) === value}
              onClick={() => onAnswer({ ...answers, [key]: value })}
            >
              {label}
            </Button>
          ))}
        </fieldset>
      </li>
    )
  }
  return (
    <>
      {open.length > 0 ? (
        <div className="rounded-lg border border-amber bg-amber-soft px-3 py-2">
          <div className="mb-1.5 flex flex-wrap items-center gap-2">
            <p role="status" className="m-0 flex-1 font-semibold text-amber">
              ▲ {t("open", { count: open.length })}
            </p>
            {unknown.length > 1 ? (
              <Button
                size="sm"
                onClick={() => onAnswer({ ...answers, ...Object.fromEntries(unknown.map(({ key }) => [key, AS_NEW])) })}
              >
                {t("allAsNew", { count: unknown.length })}
              </Button>
            ) : null}
          </div>
          <ul className="m-0 max-h-80 list-none overflow-y-auto p-0">{open.map(row)}</ul>
        </div>
      ) : null}
      {settled.length > 0 ? (
        <details>
          <summary className="text-[14px] text-ink-2">{t("settled", { count: settled.length })}</summary>
          <ul className="m-0 list-none p-0">{settled.map(row)}</ul>
        </details>
      ) : null}
    </>
  )
}
