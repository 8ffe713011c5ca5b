"use client"

import { type HandStore, useHandState } from "./hand-store"

/** The last action, for screen readers. */
export function LastMessage({ store }: { store: HandStore }) {
  return (
    <p aria-live="assertive" className="sr-only">
      {useHandState(store, (hand) => hand.said)}
    </p>
  )
}
