"use client"

import { useEffect, useRef, useState } from "react"

/** After a change the server is asked when no further change has followed for this time (milliseconds). */
const QUIET = 250

/**
 * The answer of a route under /api/background, which the page does not wait for. `drawing` is a text that the server makes anew
 * each time it draws the page: then the route is asked again, and the last answer stays meanwhile. Null until the first one has come.
 */
export function useBackground<Answer>(address: string, drawing: string): Answer | null {
  const [last, setLast] = useState<{ address: string; answer: Answer } | null>(null)
  const firstDrawing = useRef(drawing)
  useEffect(() => {
    const outdated = new AbortController()
    const load = async (): Promise<void> => {
      const response = await fetch(address, { signal: outdated.signal })
      if (response.ok) setLast({ address, answer: await response.json() })
    }
    // Without an answer the page is whole all the same, and its next action says what is wrong.
    const timer = setTimeout(() => load().catch(() => undefined), drawing === firstDrawing.current ? 0 : QUIET)
    return () => {
      clearTimeout(timer)
      outdated.abort()
    }
  }, [address, drawing])
  return last?.address === address ? last.answer : null
}
