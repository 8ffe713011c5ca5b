"use client"

import { z } from "zod"
import { useAnswer } from "@/components/ui/use-answer"
import { type Candidate, findCandidates } from "@/lib/core/names/rules/candidates"

/** All that can be chosen, or the route that answers `?q=` with a list of candidates. */
export type CandidateSource = readonly Candidate[] | string

/** The source of all people on an event's list, for pages that do not hold their search keys. */
export const peopleOfEvent = (eventId: string): CandidateSource => `/api/search?only=people&event=${eventId}`

const text = z.string().optional()
const answer = z.array(
  z
    .object({
      id: text,
      personId: text,
      name: z.string(),
      unit: text,
      post: text,
      otherNames: z.array(z.string()).optional(),
      near: z.boolean().optional(),
    })
    .transform(({ id, personId, ...rest }): Candidate => ({ ...rest, id: id ?? personId ?? "" })),
)

/** What a query finds. The answer to an earlier query is never returned, so Enter cannot take it. */
export function useCandidates(source: CandidateSource, query: string): readonly Candidate[] | "asking" | "failed" {
  const address =
    typeof source === "string" && query !== ""
      ? `${source}${source.includes("?") ? "&" : "?"}q=${encodeURIComponent(query)}`
      : null
  const last = useAnswer(address, answer.parse)
  if (typeof source !== "string") return findCandidates(source, query)
  if (query === "") return []
  return last?.address === address ? last.found : "asking"
}
