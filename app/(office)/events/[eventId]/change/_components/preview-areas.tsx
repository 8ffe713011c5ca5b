import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { MoreFields } from "@/components/ui/more-fields"
import type { AnswerLine } from "@/lib/core/contracts/change"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { isBriefChange } from "@/lib/workflows/late-change/rules/brief"
import { PROBLEMS } from "@/lib/workflows/late-change/rules/problems"
import { AnswerAreas } from "./answer-areas"
import type { ChangeDeskProps } from "./types"

type Props = {
  what: ChangeDeskProps["what"]
  preview: NonNullable<ChangeDeskProps["preview"]>
  onChoose: (key: string, value: string) => void
  places: ReactNode
  /** The seats, and who is notified. */
  children: ReactNode
}

const needsAttention = ({ tone, choice }: AnswerLine): boolean => Boolean(tone || choice)

/** All that a change touches. A small one is a sentence with its warnings, choices and a newcomer's offers; the rest is folded. */
export function PreviewAreas({ what, preview: { lines, subject, bar }, onChoose, places, children }: Props) {
  const t = useTranslations("lateChange")
  const seatNames = useTranslations("changes")
  const isBrief = isBriefChange(what, lines)
  const first = lines.answers.filter(
    (part) => part.by === PROBLEMS || (isBrief && (what === "joins" || part.lines.some(needsAttention))),
  )
  const rest = (
    <div>
      {places}
      <AnswerAreas answers={lines.answers.filter((part) => !first.includes(part))} onChoose={onChoose} />
      {children}
    </div>
  )
  const cards = lines.seats.flatMap((line) => line.cards)
  const moved = cards.filter(
    ({ participationId, from, to }) => participationId !== subject.id && from && to && from.seatId !== to.seatId,
  )
  const seats = [...new Set(cards.flatMap(({ from, to }) => (to && !from ? seatWords(to, seatNames) : [])))]
  return (
    <div className="overflow-hidden rounded-lg border border-line bg-white">
      {isBrief ? (
        <p className="m-0 px-4 py-3 text-lg">
          {t("brief.sentence", {
            what: bar ? "other" : what,
            name: subject.name,
            seats: seats.length,
            seat: seats[0] ?? "",
            moved: new Set([...moved.map(({ participationId }) => participationId), ...(lines.told.reseatedIds ?? [])])
              .size,
            count: lines.told.count,
          })}
        </p>
      ) : null}
      <AnswerAreas answers={first} onChoose={onChoose} />
      {isBrief ? (
        <div className="px-4 py-2">
          <MoreFields label={t("brief.details")}>{rest}</MoreFields>
        </div>
      ) : (
        rest
      )}
    </div>
  )
}
