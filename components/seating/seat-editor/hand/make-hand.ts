import type { HandStore } from "../hand-store"
import type { Tool } from "../types"
import { carrying } from "./carrying"
import { type Adding, choosing } from "./choosing"
import type { HandWorld } from "./world"

/**
 * Selecting and moving people by clicks: the first click selects, a second one on the same person picks them up, a
 * click on a seat places them; on a taken seat the two swap. The same works with Enter. Several selected seats move as
 * one block. Escape puts them back. Actions are described for screen readers (`said`).
 */
export function makeHand(store: HandStore, now: () => HandWorld) {
  const { get, set } = store
  const chosen = choosing(store, now)
  const carried = carrying(store, now, chosen)
  const { select, toggle, choose, holder } = chosen
  const { pickUp, putBack, point, place, lock } = carried

  const onSeat = (seatId: string, { add }: Adding = { add: false }) => {
    const { carried: inHand, tool, selectedId, chosen: seats } = get()
    const taken = now().index.taken.get(seatId)
    if (inHand) {
      if (inHand.from === seatId) putBack()
      else place(inHand.ids, seatId)
    } else if (add) toggle(seatId)
    else if (tool === "lock" && taken && now().mayEdit) {
      select(taken.participationId, seatId)
      lock([taken.participationId], !taken.locked)
    } else if (taken && (taken.participationId === selectedId || (seats.size > 1 && seats.has(seatId))))
      pickUp(taken.participationId)
    else select(taken?.participationId ?? null, seatId)
  }
  const onTray = (participationId: string) => {
    const { selectedSeat, selectedId } = get()
    const emptySeat =
      selectedSeat !== null && selectedId === null && !now().index.taken.has(selectedSeat) ? selectedSeat : null
    if (emptySeat && now().mayEdit) place([participationId], emptySeat)
    else pickUp(participationId, [participationId])
  }
  /**
   * The keyboard has moved to another seat. It is selected at once, so that Enter picks the person up. Shift adds it to
   * the selection.
   */
  const onWalk = (seatId: string, { add }: Adding = { add: false }) => {
    const inHand = get().carried
    set({ cursor: seatId })
    if (inHand) {
      point(seatId)
      set({ said: now().judge(inHand.ids, seatId).text })
    } else if (add) choose([seatId], { add })
    else select(holder(seatId) ?? null, seatId)
  }

  return {
    store,
    setTool: (tool: Tool) => set({ tool }),
    say: (announcement: string) => set({ said: announcement }),
    ...chosen,
    ...carried,
    onSeat,
    onTray,
    onWalk,
  }
}
export type Hand = ReturnType<typeof makeHand>
