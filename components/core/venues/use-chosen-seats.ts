"use client"

import { useTranslations } from "next-intl"
import { useMemo, useState } from "react"
import { seatWords } from "@/components/seating/seat-map/seat-words"
import type { HallGeometry } from "@/lib/core/venues/schema"

/** The selected seats of a hall, and the last action as text. */
export function useChosenSeats(geometry: HallGeometry | null) {
  const t = useTranslations("venues")
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set())
  const [announcement, say] = useState("")
  const known = useMemo(() => new Map(geometry?.seats.map((seat) => [seat.id, seat])), [geometry])
  const selected = useMemo(() => [...chosen].flatMap((id) => known.get(id) ?? []), [chosen, known])
  const looks = useMemo(
    () => Object.fromEntries(selected.map((seat) => [seat.id, { emphasis: "selected" as const }])),
    [selected],
  )
  /** `more`: adds to the selection; a single seat that is selected already is removed from it. */
  const choose = (ids: readonly string[], more: boolean) => {
    const next = new Set(more ? chosen : [])
    for (const id of ids)
      if (more && ids.length === 1 && next.has(id)) next.delete(id)
      else next.add(id)
    setChosen(next)
    const seat = ids.length === 1 ? known.get(ids[0] ?? "") : undefined
    const count = t("edit.chosen", { count: next.size })
    say(seat ? `${seatWords(t, seat)} · ${count}` : count)
  }
  return {
    chosen,
    selected,
    looks,
    said: announcement,
    say,
    choose,
    chooseNone: () => setChosen(new Set()),
    add: (id: string) => setChosen((now) => new Set([...now, id])),
  }
}
export type ChosenSeats = ReturnType<typeof useChosenSeats>
