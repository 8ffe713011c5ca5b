"use client"

import { useEffect, useState } from "react"

/** Milliseconds without a key before the server is asked. */
const PAUSE = 100

/** `address`: the one that was asked, which is not the present one while its answer is awaited. */
type Answer<Found> = { readonly address: string; readonly found: Found | "failed" }

/** Asks the server for JSON while somebody types, and returns its latest answer. `read` must stay the same function. */
export function useAnswer<Found>(address: string | null, read: (json: unknown) => Found): Answer<Found> | null {
  const [last, setLast] = useState<Answer<Found> | null>(null)
  useEffect(() => {
    if (address === null) return setLast(null)
    const outdated = new AbortController()
    const load = async (): Promise<void> => {
      const response = await fetch(address, { signal: outdated.signal })
      setLast({ address, found: response.ok ? read(await response.json()) : "failed" })
    }
    const timer = setTimeout(
      () => load().catch(() => outdated.signal.aborted || setLast({ address, found: "failed" })),
      PAUSE,
    )
    return () => {
      clearTimeout(timer)
      outdated.abort()
    }
  }, [address, read])
  return last
}
