"use client"

import { useRefusalWords } from "@/components/ui/refusal-words"
import type { Refusal } from "@/lib/kernel/outcome"

export function DoubtSentences({ doubts }: { doubts: readonly Refusal[] }) {
  const words = useRefusalWords()
  return doubts.map((doubt) => (
    <p key={doubt.code} className="m-0">
      {words(doubt)}
    </p>
  ))
}
