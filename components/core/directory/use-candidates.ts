"use client"

import { useEffect, useState } from "react"
import { z } from "zod"
import { type Candidate, findCandidates } from "@/lib/core/names/rules/candidates"

/** All that can be chosen, or the route that answers `?q=` with a list of candidates. */
export type CandidateSource = readonly Candidate[] | string

/** The source of all people on an event's list, for pages that do not hold their search keys. */
export const peopleOfEvent = (eventId: string): CandidateSource => `/api/search?only=people&event=${eventId}`

const text = z.string().optional()
const answer = z.array(
  z
    .object({ id: text, personId: text, name: z.string(), unit: text, post: text, near: z.boolean().optional() })
    .transform(({ id, personId, ...rest }): Candidate => ({ ...rest, id: id ?? personId ?? "" })),
)
/** Milliseconds without a key before the server is asked. */
const PAUSE = 150

/** What a query finds. The answer to an earlier query is never returned, so Enter cannot take it. */
export function useCandidates(source: CandidateSource, query: string): readonly Candidate[] | "asking" | "failed" {
  const address =
    typeof source === "string" && query !== ""
      ? `${source}${source.includes("?") ? "&" : "?"}q=${encodeURIComponent(query)}`
      : null
  const [last, setLast] = useState<{ address: string; found: Candidate[] | "failed" } | null>(null)
  useEffect(() => {
    if (address === null) return
    const outdated = new AbortController()
    const load = async (): Promise<void> => {
      setLast({ address, found: answer.parse(await (await fetch(address, { signal: outdated.signal })).json()) })
    }
    const timer = setTimeout(
      () => load().catch(() => outdated.signal.aborted || setLast({ address, found: "failed" })),
      PAUSE,
    )
    return () => {
      clearTimeout(timer)
      outdated.abort()
    }
  }, [address])
  if (typeof source !== "string") return findCandidates(source, query)
  if (query === "") return []
  return last?.address === address ? last.found : "asking"
}
