import type { Point } from "@/components/ui/pointer/press"
import type { MeetingPlace } from "@/lib/core/meetings/rules/steps"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Grip } from "./spots"

/** A meeting being moved by pointer or keys. Nothing is saved until it is dropped. */
export type Hand = {
  /** The meeting when it was grabbed. Its revision is sent with the move. */
  meeting: MeetingPlan
  grip: Grip
  by: "pointer" | "keys"
  spot: MeetingPlace
}

/** The place of a new meeting, while it is being drawn on free time. */
export type Sketch = { roomId: string | null; from: number; to: number }

/**
 * The state of dragging, kept outside React, so that pointer movements only re-render what shows it. `point`: the
 * pointer's position in the window; subscribers move themselves without rendering.
 */
export type HandStore = {
  get: () => Hand | null
  set: (hand: Hand | null) => void
  getSketch: () => Sketch | null
  setSketch: (sketch: Sketch | null) => void
  subscribe: (listener: () => void) => () => void
  point: (at: Point) => void
  follow: (listener: (at: Point) => void) => () => void
}

export function makeHand(): HandStore {
  let hand: Hand | null = null
  let sketch: Sketch | null = null
  let pointer: Point = { x: 0, y: 0 }
  const listeners = new Set<() => void>()
  const followers = new Set<(at: Point) => void>()
  return {
    get: () => hand,
    set: (next) => {
      if (next === hand) return
      hand = next
      for (const listener of listeners) listener()
    },
    getSketch: () => sketch,
    setSketch: (next) => {
      sketch = next
      for (const listener of listeners) listener()
    },
    subscribe: (listener) => {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    point: (at) => {
      pointer = at
      for (const follower of followers) follower(at)
    },
    follow: (listener) => {
      followers.add(listener)
      listener(pointer)
      return () => void followers.delete(listener)
    },
  }
}
