"use client"

import { useSyncExternalStore } from "react"
import type { Hand, HandStore } from "./hand"

const nothing = (): Hand | null => null

/** The meeting being dragged. Re-renders when its place changes, not with every pointer movement. */
export const useHand = (hand: HandStore): Hand | null => useSyncExternalStore(hand.subscribe, hand.get, nothing)
