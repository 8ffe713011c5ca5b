"use client"

import { useLayoutEffect, useRef, useState } from "react"
import { useToast } from "@/components/ui/toasts"
import { type Hand, makeHand } from "./hand/make-hand"
import type { HandWorld } from "./hand/world"
import { makeHandStore } from "./hand-store"
import { useSeatingWords } from "./use-words"

/** Selecting and moving in this editor. The object stays the same when the plan changes. */
export function useHand(input: Omit<HandWorld, "t" | "seat" | "refuse">): Hand {
  const { t, seat } = useSeatingWords()
  const tell = useToast()
  const world: HandWorld = { ...input, t, seat, refuse: (text) => tell(text, "refused") }
  const latest = useRef(world)
  useLayoutEffect(() => {
    latest.current = world
  })
  const [hand] = useState(() => makeHand(makeHandStore(), () => latest.current))
  return hand
}
