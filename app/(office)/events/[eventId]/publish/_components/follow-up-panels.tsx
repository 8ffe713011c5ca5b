"use client"

import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Panel } from "@/components/ui/panel"
import type { AnswerLine } from "@/lib/core/contracts/change"
import { textIn } from "@/lib/kernel/worded"
import { PROBLEMS } from "@/lib/workflows/late-change/rules/problems"
import type { Decisions } from "@/lib/workflows/late-change/schema"
import type { FollowUp, ReviewChoices, ReviewPreview } from "@/lib/workflows/review/schema"
import { Line } from "../../change/_components/answer-areas"
import { PlaceLines } from "../../change/_components/place-lines"
import { SeatsRow } from "./seats-row"

const ROW = "border-line-2 border-b px-4 py-2 last:border-b-0"

/** `key`: as in `Decisions.answers`. */
type KeyedLine = { readonly key: string; readonly line: AnswerLine }

const linesOf = ({ answers }: FollowUp): KeyedLine[] =>
  answers.flatMap(({ by, lines }) =>
    lines
      // The review itself names the problems that block it.
      .filter(({ tone }) => by !== PROBLEMS || tone !== "open")
      .map((line) => ({ key: `${by.split(".")[0]}:${line.key}`, line })),
  )

type Props = {
  preview: ReviewPreview
  zone: string
  decisions: ReviewChoices["decisions"]
  onDecide: (key: string, decisions: Decisions) => void
  onCompare: (meetingId: string) => void
}

/** What the user has chosen shows at once, before its preview has come. */
function asChosen({ key, line }: KeyedLine, { answers }: Decisions): AnswerLine {
  const value = answers[key]
  if (value === undefined) return line
  return line.choice ? { ...line, choice: { ...line.choice, value } } : { ...line, ticked: value !== "" }
}

/** Successors, and how seats are given or gaps closed. */
export function DecisionsPanel({ preview, zone, decisions, onDecide, onCompare }: Props): ReactNode {
  const t = useTranslations("review")
  const rows = preview.followUps.flatMap((followUp) => {
    const own = decisions[followUp.key] ?? { seats: {}, answers: {} }
    const seatBy = (meetingId: string, method?: Decisions["seats"][string]): void => {
      const { [meetingId]: _, ...others } = own.seats
      onDecide(followUp.key, { ...own, seats: method ? { ...others, [meetingId]: method } : others })
    }
    return [
      ...linesOf(followUp)
        .filter(({ line }) => line.choice)
        .map((keyed) => (
          <li key={`${followUp.key} ${keyed.key}`} className={ROW}>
            <Line
              line={asChosen(keyed, own)}
              onChoose={(value) => onDecide(followUp.key, { ...own, answers: { ...own.answers, [keyed.key]: value } })}
            />
          </li>
        )),
      ...followUp.seats.map((line) => (
        <li key={`${followUp.key} ${line.meetingId}`} className={ROW}>
          <p className="m-0 text-[14px] text-ink-2">{t("seatOf", { name: followUp.name, what: followUp.what })}</p>
          <SeatsRow line={line} zone={zone} onMethod={seatBy} onCompare={onCompare} />
        </li>
      )),
    ]
  })
  return rows.length === 0 ? null : (
    <Panel title={t("decide")}>
      <ul className="m-0 list-none p-0">{rows}</ul>
    </Panel>
  )
}

/** Tasks, reprints, halls, beds and buses: all that publishing does or leaves to do. */
export function WorkPanel({ preview, zone, decisions, onDecide }: Omit<Props, "onCompare">): ReactNode {
  const t = useTranslations("review")
  const locale = useLocale()
  const listed = new Set<string>()
  const isNew = (text: string): boolean => listed.size < listed.add(text).size
  const rows = [
    ...preview.followUps.flatMap((followUp) => {
      const own = decisions[followUp.key] ?? { seats: {}, answers: {} }
      const places = followUp.places.filter((place) =>
        followUp.halls.some(({ meetingId }) => meetingId === place.meetingId),
      )
      const halls = (
        <li key={`${followUp.key} halls`} className={ROW}>
          <PlaceLines places={places} halls={followUp.halls} zone={zone} />
        </li>
      )
      const lines = linesOf(followUp)
        .filter(({ line }) => !line.choice && (isNew(textIn(line.words, locale)) || line.ticked !== undefined))
        .map((keyed) => (
          <li key={`${followUp.key} ${keyed.key}`} className={ROW}>
            <Line
              line={asChosen(keyed, own)}
              onChoose={(value) => onDecide(followUp.key, { ...own, answers: { ...own.answers, [keyed.key]: value } })}
            />
          </li>
        ))
      return places.length > 0 ? [halls, ...lines] : lines
    }),
    ...preview.consequences.flatMap(({ lines }) =>
      lines
        .map((line) => textIn(line, locale))
        .filter(isNew)
        .map((text) => (
          <li key={text} className={ROW}>
            {text}
          </li>
        )),
    ),
  ]
  return rows.length === 0 ? null : (
    <Panel title={t("work")}>
      <ul className="m-0 list-none p-0">{rows}</ul>
    </Panel>
  )
}
