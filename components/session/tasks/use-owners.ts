"use client"

import { useState } from "react"
import { useAnswer } from "@/components/ui/use-answer"
import { type OwnerChoice, ownerChoice } from "@/lib/session/tasks/schema"

const choices = ownerChoice.array()

type Owners = { owners: OwnerChoice[] | null; isLoading: boolean; hasFailed: boolean; load: () => void }

/** Everybody who can own a task. The directory may be large, so it is fetched only by `load`, when a field is used. */
export function useOwners(eventId: string): Owners {
  const [round, setRound] = useState(0)
  const address = round > 0 ? `/events/${eventId}/tasks/owners?round=${round}` : null
  const answer = useAnswer(address, choices.parse)
  const isLoading = address !== null && answer?.address !== address
  return {
    owners: answer && answer.found !== "failed" ? answer.found : null,
    isLoading,
    hasFailed: !isLoading && answer?.found === "failed",
    load: () => setRound(isLoading ? round : round + 1),
  }
}
