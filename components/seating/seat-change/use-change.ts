"use client"

import { usePathname, useRouter } from "next/navigation"
import { useState, useTransition } from "react"
import { lateChange, type SeatChange } from "@/lib/seating/schema/change"

const NOTHING: SeatChange = lateChange.parse({})
const isNothing = (change: SeatChange): boolean => Object.values(change).every((list) => list.length === 0)

/**
 * The change being prepared. It is stored in the URL (`?change=`), from which the page computes solutions. Nothing is
 * saved before one of them is chosen.
 */
export function useChange(known: SeatChange | null) {
  const router = useRouter()
  const path = usePathname()
  const [change, setChange] = useState(known ?? NOTHING)
  const [waiting, start] = useTransition()
  const say = (next: SeatChange) => {
    setChange(next)
    const address = isNothing(next) ? path : `${path}?change=${encodeURIComponent(JSON.stringify(next))}`
    start(() => router.replace(address, { scroll: false }))
  }
  return { change, nothing: isNothing(change), waiting, say, clear: () => say(NOTHING) }
}
