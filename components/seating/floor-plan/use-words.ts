"use client"

import { useLocale, useTranslations } from "next-intl"
import { useMemo } from "react"
import { seatWords } from "@/components/seating/seat-map/seat-words"
import { isTable } from "@/lib/core/venues/rules/floor-plan/objects"
import type { Seat } from "@/lib/core/venues/schema"
import type { FloorObject } from "@/lib/core/venues/schema/floor-plan"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { Guest } from "./use-guests"

/** The texts of the floor plan. The result is stable, so memoised parts can take it. */
export function useFloorWords() {
  const t = useTranslations("floorPlan")
  const venues = useTranslations("venues")
  const locale = useLocale() as Locale
  return useMemo(
    () => ({
      t,
      seat: (seat: Seat | undefined): string => (seat ? seatWords(venues, seat) : t("waiting.title")),
      object: (object: FloorObject): string =>
        isTable(object) ? t(object.name ? "namedTable" : "table", object) : object.name || t(`kinds.${object.kind}`),
      names: (guests: readonly Guest[]): string =>
        listed(
          guests.map(({ shownName }) => shownName),
          locale,
        ),
      /** What matters when these people are seated. */
      about: (guests: readonly Guest[]): string =>
        [
          guests.length > 1 && t("party", { count: guests.length }),
          ...new Set(
            guests.map(({ table, groupName, unit }) => (table ? t("listedAt", { table }) : groupName || unit)),
          ),
          guests.some(({ wheelchair }) => wheelchair) && t("wheelchair"),
          ...(guests.length === 1 ? guests.flatMap(({ meal, diet }) => [meal, diet]) : []),
        ]
          .filter(Boolean)
          .join(" · "),
    }),
    [t, venues, locale],
  )
}
export type FloorWords = ReturnType<typeof useFloorWords>
