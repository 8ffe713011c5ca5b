"use client"

import { useSyncExternalStore } from "react"
import type { Carried, Tool } from "./types"
import type { Verdict } from "./use-placing"

/** The state that changes while selecting and moving people. */
export type HandState = {
  tool: Tool
  selectedId: string | null
  selectedSeat: string | null
  /** The selected seats, including the current one. */
  chosen: ReadonlySet<string>
  carried: Carried
  /** The people being dragged, and whether they fit on the seat under the pointer. */
  drag: { ids: readonly string[]; verdict: Verdict | null } | null
  /** Whether the people being moved fit on the current seat. */
  verdict: Verdict | null
  /** The current seat, where arrow keys start. Differs from the selected one while somebody is being moved. */
  cursor: string | null
  /** A seat that flashes after a search. */
  found: string | null
  /** The last action, for screen readers. */
  said: string
}

/**
 * Kept outside React, so that a click re-renders only what shows the selection, not the hall, the list of people
 * without a seat or the findings.
 */
export type HandStore = {
  get: () => HandState
  set: (part: Partial<HandState>) => void
  subscribe: (listener: () => void) => () => void
}

const EMPTY: HandState = {
  tool: "select",
  selectedId: null,
  selectedSeat: null,
  chosen: new Set(),
  carried: null,
  drag: null,
  verdict: null,
  cursor: null,
  found: null,
  said: "",
}

export function makeHandStore(): HandStore {
  let state = EMPTY
  const listeners = new Set<() => void>()
  return {
    get: () => state,
    set: (part) => {
      state = { ...state, ...part }
      for (const listener of listeners) listener()
    },
    subscribe: (listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
}

const onServer = (): HandState => EMPTY

/** One value of the store. Re-renders only when this value changes (compared by identity). */
export const useHandState = <T>(store: HandStore, pick: (state: HandState) => T): T =>
  useSyncExternalStore(
    store.subscribe,
    () => pick(store.get()),
    () => pick(onServer()),
  )
