import type { HandStore } from "../hand-store"
import type { Choosing } from "./choosing"
import type { HandWorld } from "./world"

/**
 * Moving people: pick up, place, put back, remove from their seat, lock. Each action is also described for screen
 * readers.
 */
export function carrying({ get, set }: HandStore, now: () => HandWorld, { asBlock, select }: Choosing) {
  const nameOf = (id: string): string => now().people.get(id)?.shownName ?? ""
  const refuse = (text: string) => {
    set({ said: text })
    now().refuse(text)
  }

  const pickUp = (participationId: string, ids: readonly string[] = asBlock(participationId)) => {
    const { index, people, mayEdit, t } = now()
    const person = people.get(participationId)
    if (!person || !mayEdit) return
    const locked = ids.find((id) => index.placeOf.get(id)?.locked)
    if (locked !== undefined) {
      refuse(t("lockedCannotMove", { name: nameOf(locked) }))
      return
    }
    const from = index.placeOf.get(participationId)?.seatId ?? null
    if (ids.length === 1) select(participationId, from)
    else set({ selectedId: participationId, selectedSeat: from })
    set({
      carried: { person, ids, from },
      verdict: null,
      said: t("said.pickedUp", { name: person.shownName, count: ids.length }),
    })
  }
  const putBack = () => {
    const { carried, chosen } = get()
    if (carried) set({ said: now().t("said.putBack", { name: carried.person.shownName }) })
    else if (chosen.size > 1) select(null)
    set({ carried: null, verdict: null })
  }
  /** The pointer is over a seat: evaluates whether the people being moved fit there. */
  const point = (seatId: string | null) => {
    const { carried, selectedSeat, verdict } = get()
    const to = seatId === selectedSeat ? null : seatId
    if (carried && (verdict?.to ?? null) !== to) set({ verdict: to === null ? null : now().judge(carried.ids, to) })
  }
  /** Moves people (those picked up, or the given ones) to a seat. Whoever sits there gives way, as evaluated before. */
  const place = (ids: readonly string[], to: string) => {
    const { index, judge, make, t, seat } = now()
    const [lead] = ids
    set({ carried: null, verdict: null })
    if (lead === undefined || (index.placeOf.get(lead)?.seatId === to && ids.length === 1)) return
    const verdict = judge(ids, to)
    if (!verdict.ok) {
      refuse(verdict.text)
      return
    }
    make({ kind: "move", moves: verdict.moves })
    const other = verdict.moves.find((move) => !ids.includes(move.participationId))
    const where = seat(index.seatOf.get(to))
    set({
      selectedId: lead,
      selectedSeat: to,
      cursor: to,
      chosen: new Set(verdict.targets),
      said:
        ids.length > 1
          ? t("said.movedBlock", { count: ids.length, seat: where })
          : other
            ? t("said.swapped", { name: nameOf(lead), other: nameOf(other.participationId), seat: where })
            : t("said.moved", { name: nameOf(lead), seat: where }),
    })
  }
  const unseat = (ids: readonly string[]) => {
    const { index, make, t } = now()
    const leaving = ids.flatMap((id) => {
      const current = index.placeOf.get(id)
      return current && !current.locked ? [current] : []
    })
    const [first] = leaving
    if (!first) return
    make({
      kind: "move",
      moves: leaving.map(({ participationId, seatId }) => ({ participationId, from: seatId, to: null, reason: null })),
    })
    set({
      carried: null,
      verdict: null,
      selectedId: first.participationId,
      selectedSeat: null,
      chosen: new Set(),
      said:
        leaving.length > 1
          ? t("said.unseatedMany", { count: leaving.length })
          : t("said.unseated", { name: nameOf(first.participationId) }),
    })
  }
  const lock = (ids: readonly string[], locked: boolean) => {
    const { index, make, t } = now()
    const changing = ids.filter((id) => index.placeOf.has(id) && index.placeOf.get(id)?.locked !== locked)
    make({ kind: "lock", participationIds: changing, locked })
    const [first] = changing
    if (first !== undefined)
      set({ said: t(locked ? "said.locked" : "said.unlocked", { name: nameOf(first), count: changing.length }) })
  }
  return { pickUp, putBack, point, place, unseat, lock }
}
