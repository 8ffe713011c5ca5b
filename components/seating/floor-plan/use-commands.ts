"use client"

import { useState } from "react"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useToast } from "@/components/ui/toasts"
import { isTableSection } from "@/lib/core/venues/rules/floor-plan/draw"
import { blockId, itemId } from "@/lib/core/venues/rules/floor-plan/objects"
import type { Addable, FloorObject } from "@/lib/core/venues/schema/floor-plan"
import { TABLE_SHAPES } from "@/lib/core/venues/schema/hall-parts"
import { type PartyTarget, placeParty } from "@/lib/seating/rules/place-party"
import { newKey } from "./holder"
import type { Floor } from "./use-floor"
import type { Guest } from "./use-guests"
import { useFloorWords } from "./use-words"

/** Seating and unseating people. `announced` is for screen readers. */
function usePlacing({ geometry, seats, guests, placeOf, chairOf, steps }: Floor) {
  const { t, ...words } = useFloorWords()
  const tell = useToast()
  const [announced, announce] = useState("")
  const known = (ids: readonly string[]): Guest[] => ids.flatMap((id) => guests.get(id) ?? [])
  const partyOf = (id: string): string[] => [id, ...(guests.get(id)?.party ?? []).filter((other) => other !== id)]
  const nameOf = (id: string): string => words.names(known([id]))
  const refusalWords = useRefusalWords()
  return {
    announced,
    /** The person first, then the rest of their party. */
    partyOf,
    place: (ids: readonly string[], target: PartyTarget): boolean => {
      const placed = placeParty({ geometry, seats, partyOf, nameOf }, ids, target)
      if (!placed.ok) {
        tell(refusalWords(placed.refusal), "refused")
        return false
      }
      steps.make({ kind: "move", moves: placed.value })
      const lost = known(placed.value.filter(({ to }) => to === null).map(({ participationId }) => participationId))
      if (lost.length > 0) tell(t("lostSeats", { names: words.names(lost) }))
      const to = placed.value.find(({ participationId }) => participationId === ids[0])?.to
      if (to) announce(t("moved", { names: words.names(known(ids)), seat: words.seat(chairOf.get(to)) }))
      return true
    },
    unseat: (ids: readonly string[]): void => {
      const places = ids.flatMap((id) => placeOf.get(id) ?? [])
      const locked = places.find((place) => place.locked)
      if (locked) tell(t("locked", { name: nameOf(locked.participationId) }), "refused")
      if (locked || places.length === 0) return
      const moves = places.map(({ participationId, seatId }) => ({
        participationId,
        from: seatId,
        to: null,
        reason: null,
      }))
      steps.make({ kind: "move", moves })
      announce(t("lostSeats", { names: words.names(known(ids)) }))
    },
  }
}

/** What the user can do on the floor plan, by pointer, key or button alike. */
export function useCommands(floor: Floor) {
  const { description, chairsOf, guestAt, edit, select } = floor
  const { t, names } = useFloorWords()
  const tell = useToast()
  const selectNew = (kind: FloorObject["kind"], key: string): void => {
    const section = description.sections.find(isTableSection)?.key ?? key
    const isTable = TABLE_SHAPES.some((shape) => shape === kind)
    select({ kind: "object", id: isTable ? `${section}/${key}` : kind === "rows" ? blockId(key) : itemId(key) })
  }
  return {
    ...usePlacing(floor),
    add: (what: Addable, name: string): void => {
      const key = newKey()
      if (edit({ op: "add", key, what, name })) selectNew(what, key)
    },
    copy: ({ id, kind }: FloorObject): void => {
      const key = newKey()
      if (edit({ op: "copy", id, key })) selectNew(kind, key)
    },
    rotate: ({ id, angle }: FloorObject, by: number): void =>
      void edit({ op: "rotate", id, angle: (angle + by + 360) % 360 }),
    remove: ({ id }: FloorObject): void => {
      const seated = (chairsOf.get(id) ?? []).flatMap((seat) => guestAt.get(seat.id) ?? [])
      if (!edit({ op: "remove", id })) return
      select(null)
      if (seated.length > 0) tell(t("lostSeats", { names: names(seated) }))
    },
    /** Removes the last chair on which nobody sits. */
    removeChair: ({ id }: FloorObject): void => {
      const seat = chairsOf.get(id)?.findLast((chair) => !guestAt.has(chair.id))
      if (seat) edit({ op: "removeChair", seatId: seat.id })
      else tell(t("noEmptyChair"), "refused")
    },
  }
}
export type Commands = ReturnType<typeof useCommands>
