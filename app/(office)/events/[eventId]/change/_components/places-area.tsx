"use client"

import { useTranslations } from "next-intl"
import { LinkButton } from "@/components/ui/button"
import { Segmented } from "@/components/ui/segmented"
import { useList } from "@/components/ui/use-list"
import type { ChangeInput } from "@/lib/workflows/late-change/schema"
import type { ChangeLines } from "@/lib/workflows/late-change/schema/lines"
import { Area } from "./area"
import { PlaceLines } from "./place-lines"
import type { ChangeDeskProps } from "./types"

type Props = Pick<ChangeDeskProps, "eventId" | "zone" | "what" | "choices" | "said"> & {
  lines: ChangeLines
  onPrefer: (prefer: ChangeInput["prefer"]) => void
}

/** Where meetings go when a room is lost or a time changes, and what stands in the way. */
export function PlacesArea({ eventId, zone, what, choices, said, lines, onPrefer }: Props) {
  const t = useTranslations("lateChange")
  const list = useList()
  const { places, halls, nowhere } = lines
  if (places.length + nowhere.length === 0) return null
  return (
    <Area title={t("areas.places")} count={places.length}>
      {what === "hall" ? (
        <div className="mb-2">
          <Segmented
            label={t("place.prefer")}
            value={choices.prefer}
            options={(["time", "room"] as const).map((value) => ({ value, label: t(`place.prefers.${value}`) }))}
            onChange={onPrefer}
          />
        </div>
      ) : null}
      {nowhere.length > 0 ? (
        <div className="mb-2 rounded-md bg-amber-soft px-3 py-2">
          <p className="m-0 text-amber">▲ {t("place.nowhere", { titles: list(nowhere.map(({ title }) => title)) })}</p>
          <LinkButton href={`/events/${eventId}/schedule/arrange`} size="sm">
            {t("place.arrange")}
          </LinkButton>
        </div>
      ) : null}
      <PlaceLines {...{ places, halls, zone }} why={said.why} />
    </Area>
  )
}
