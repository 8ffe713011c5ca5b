"use client"

import { useEffect, useState } from "react"
import type { Option } from "@/components/ui/option-list"

/** A search result, formatted by the server, with its link. */
export type FoundLink = Option & { href: string }

/** The pause in typing before the server is asked, in milliseconds. */
const QUIET = 60

type Answer = { query: string; found: readonly FoundLink[]; failed?: boolean }

/** The server's results for a query. Outdated answers are ignored. */
export function useFound(query: string, eventId: string | null): Answer | null {
  const [answer, setAnswer] = useState<Answer | null>(null)
  useEffect(() => {
    if (query === "") {
      setAnswer(null)
      return
    }
    const asked = new AbortController()
    const ask = async () => {
      const words = new URLSearchParams({ q: query, ...(eventId ? { event: eventId } : {}) })
      try {
        const response = await fetch(`/api/search?${words}`, { signal: asked.signal })
        setAnswer(response.ok ? { query, found: await response.json() } : { query, found: [], failed: true })
      } catch {
        if (!asked.signal.aborted) setAnswer({ query, found: [], failed: true })
      }
    }
    const timer = setTimeout(ask, QUIET)
    return () => {
      clearTimeout(timer)
      asked.abort()
    }
  }, [query, eventId])
  return answer
}
