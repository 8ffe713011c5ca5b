import type { HandStore } from "../hand-store"
import type { HandWorld } from "./world"

/** Adds to the selection, or removes from it. */
export type Adding = { add: boolean }

const NOTHING: ReadonlySet<string> = new Set()

/** Selecting: one person or seat, or several seats. */
export function choosing({ get, set }: HandStore, now: () => HandWorld) {
  const holder = (seatId: string): string | undefined => now().index.taken.get(seatId)?.participationId
  /** The people on the selected seats, the last selected one first. */
  const chosenIds = (): string[] => [...get().chosen].flatMap((seatId) => holder(seatId) ?? [])
  const saidChosen = (chosen: ReadonlySet<string>): string =>
    now().t("said.chosen", { count: chosen.size, people: [...chosen].filter((id) => holder(id) !== undefined).length })
  return {
    holder,
    chosenIds,
    /** The people who move with this one: all selected ones if it is among them, this one first. */
    asBlock: (lead: string): string[] => {
      const ids = get().chosen.size > 1 ? chosenIds() : []
      return ids.length > 1 && ids.includes(lead) ? [lead, ...ids.filter((id) => id !== lead)] : [lead]
    },
    select: (participationId: string | null, seatId: string | null = null) => {
      const seat = seatId ?? (participationId ? (now().index.placeOf.get(participationId)?.seatId ?? null) : null)
      set({
        selectedId: participationId,
        selectedSeat: seat,
        cursor: seat ?? get().cursor,
        chosen: seat === null ? NOTHING : new Set([seat]),
      })
    },
    /** Selects several seats at once: a rectangle, a row, a delegation. */
    choose: (seatIds: readonly string[], { add }: Adding) => {
      const { chosen, selectedSeat, selectedId } = get()
      const next = new Set(add ? [...chosen, ...seatIds] : seatIds)
      const [first = null] = seatIds
      set({
        chosen: next,
        selectedSeat: first ?? (add ? selectedSeat : null),
        selectedId: first === null ? (add ? selectedId : null) : (holder(first) ?? null),
        said: saidChosen(next),
      })
    },
    toggle: (seatId: string) => {
      const next = new Set(get().chosen)
      if (!next.delete(seatId)) next.add(seatId)
      const taken = next.has(seatId)
      set({
        cursor: seatId,
        chosen: next,
        selectedSeat: taken ? seatId : null,
        selectedId: taken ? (holder(seatId) ?? null) : null,
        said: saidChosen(next),
      })
    },
  }
}
export type Choosing = ReturnType<typeof choosing>
