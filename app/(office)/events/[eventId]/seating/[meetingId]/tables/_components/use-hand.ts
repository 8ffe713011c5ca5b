"use client"

import { useState } from "react"
import { useToast } from "@/components/ui/toasts"
import { decidePlacing } from "@/lib/seating/rules/placing"
import type { SeatingPerson, SeatMove } from "@/lib/seating/schema"
import type { PlaceIndex } from "@/lib/seating/schema/placing"
import { useTableWords } from "./use-words"

type Input = {
  index: PlaceIndex
  people: ReadonlyMap<string, SeatingPerson>
  mayEdit: boolean
  make: (moves: SeatMove[]) => void
}

/**
 * Selecting and moving people: a click selects, a second one on the same person picks them up, a click on a chair
 * places them; on a taken chair the two swap. Dragging and the menu make the same moves. Actions are described for
 * screen readers.
 */
export function useHand({ index, people, mayEdit, make }: Input) {
  const { t, seat: seatWord } = useTableWords()
  const tell = useToast()
  const [chosen, setChosen] = useState<string | null>(null)
  const [carried, setCarried] = useState<string | null>(null)
  const [announcement, setSaid] = useState("")
  const name = (id: string | undefined): string => people.get(id ?? "")?.shownName ?? ""
  const isLocked = (id: string): boolean => {
    if (!index.placeOf.get(id)?.locked) return false
    tell(t("locked", { name: name(id) }), "refused")
    return true
  }

  const pickUp = (id: string) => {
    if (!mayEdit || !people.has(id) || isLocked(id)) return
    setChosen(id)
    setCarried(id)
    setSaid(t("said.pickedUp", { name: name(id) }))
  }
  const putBack = () => {
    if (carried) setSaid(t("said.putBack", { name: name(carried) }))
    setCarried(null)
  }
  const place = (id: string, to: string) => {
    setCarried(null)
    if (!mayEdit || index.placeOf.get(id)?.seatId === to) return
    const seat = seatWord(index.seatOf.get(to))
    const decided = decidePlacing(index, { participationIds: [id], to })
    if (!decided.ok) {
      const { refusal } = decided
      if (refusal.code === "person_locked") tell(t("locked", { name: name(refusal.participationId) }), "refused")
      else if (refusal.code === "seat_blocked") tell(t("blocked", { seat }), "refused")
      return
    }
    const { moves, displaced } = decided.value
    make(moves)
    setChosen(id)
    const [other] = displaced
    setSaid(t(other === undefined ? "said.moved" : "said.swapped", { name: name(id), other: name(other), seat }))
  }
  const unseat = (id: string) => {
    const from = index.placeOf.get(id)?.seatId
    setCarried(null)
    if (!mayEdit || !from || isLocked(id)) return
    make([{ participationId: id, from, to: null, reason: null }])
    setSaid(t("said.unseated", { name: name(id) }))
  }
  return {
    chosen,
    carried,
    said: announcement,
    choose: setChosen,
    pickUp,
    putBack,
    place,
    unseat,
    onSeat: (seatId: string) => {
      const taken = index.taken.get(seatId)?.participationId
      if (carried && carried !== taken) place(carried, seatId)
      else if (carried) putBack()
      else if (taken && taken === chosen) pickUp(taken)
      else setChosen(taken ?? null)
    },
  }
}
