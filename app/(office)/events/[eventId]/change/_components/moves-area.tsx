"use client"

import { useTranslations } from "next-intl"
import type { ReactElement, ReactNode } from "react"
import { LinkButton } from "@/components/ui/button"
import { Segmented } from "@/components/ui/segmented"
import { useList } from "@/components/ui/use-list"
import type { NewPlaces } from "@/lib/workflows/late-change/queries/places"
import { AnswerAreas, Line } from "./answer-areas"
import { Area } from "./area"
import { PlaceLines } from "./place-lines"
import type { ChangeFormProps, Choices } from "./types"

type Props = Pick<ChangeFormProps, "eventId" | "zone" | "what" | "choices" | "why"> & {
  moves: NewPlaces
  onChoose: (choices: Partial<Choices>) => void
  children: ReactNode
}

/** Which meetings move when a time changes, a room is lost or the event ends on another day. */
export function MovesArea({ eventId, zone, what, choices, why, moves, onChoose, children }: Props): ReactElement {
  const t = useTranslations("lateChange")
  const list = useList()
  const { places, nowhere, offers, warnings } = moves
  return (
    <div className="overflow-hidden rounded-lg border border-line bg-white">
      <Area title={t("areas.places")} count={places.length}>
        {what === "hall" ? (
          <div className="mb-2">
            <Segmented
              label={t("place.prefer")}
              value={choices.prefer}
              options={(["time", "room"] as const).map((value) => ({ value, label: t(`place.prefers.${value}`) }))}
              onChange={(prefer) => onChoose({ prefer })}
            />
          </div>
        ) : null}
        {nowhere.length > 0 ? (
          <div className="mb-2 rounded-md bg-amber-soft px-3 py-2">
            <p className="m-0 text-amber">
              ▲ {t("place.nowhere", { titles: list(nowhere.map(({ title }) => title)) })}
            </p>
            <LinkButton href={`/events/${eventId}/schedule/arrange`} size="sm">
              {t("place.arrange")}
            </LinkButton>
          </div>
        ) : null}
        {places.length + nowhere.length === 0 ? <p className="m-0 text-ink-2">{t("place.noneMoves")}</p> : null}
        <PlaceLines {...{ places, zone, why }} halls={[]} />
        {warnings.map((line) => (
          <Line key={line.key} line={line} />
        ))}
      </Area>
      <AnswerAreas
        answers={offers.lines.length > 0 ? [offers] : []}
        onChoose={(key, value) => onChoose({ answers: { ...choices.answers, [key]: value } })}
      />
      <div className="px-4 py-3">{children}</div>
    </div>
  )
}
