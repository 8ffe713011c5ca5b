import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { PROBLEMS } from "@/lib/workflows/late-change/rules/problems"
import type { ChangeRecord } from "@/lib/workflows/late-change/schema/record"
import { AnswerAreas } from "./answer-areas"
import { Area } from "./area"
import { PlaceLines } from "./place-lines"
import { RecordCards } from "./record-cards"

/** What was changed, area by area, as it was recorded. `papers`: links to print what a meeting needs. */
export function RecordAreas({
  record,
  zone,
  papers,
}: {
  record: ChangeRecord
  zone: string
  papers?: (meetingId: string) => ReactNode
}) {
  const t = useTranslations("lateChange")
  const { seats, answers, places, halls } = record
  return (
    <div className="overflow-hidden rounded-lg border border-line bg-white">
      <AnswerAreas answers={answers.filter(({ by }) => by === PROBLEMS)} />
      {places.length > 0 ? (
        <Area title={t("areas.places")} count={places.length}>
          <PlaceLines {...{ places, halls, zone }} />
        </Area>
      ) : null}
      {seats.length > 0 ? (
        <Area title={t("areas.seats")} count={seats.length}>
          {seats.map((lines) => (
            <div key={lines.meetingId}>
              <RecordCards seats={lines} zone={zone} folded={!papers} />
              {papers?.(lines.meetingId)}
            </div>
          ))}
        </Area>
      ) : null}
      <AnswerAreas answers={answers.filter(({ by }) => by !== PROBLEMS)} />
    </div>
  )
}
