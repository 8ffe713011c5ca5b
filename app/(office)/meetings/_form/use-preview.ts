"use client"

import { useEffect, useEffectEvent, useState } from "react"
import type { Outcome, Refusal } from "@/lib/kernel/outcome"

const PAUSE_MS = 250

type Answer<T> = { preview: T | null; refusal: Refusal | null; question: string }

/** Asks the server for a preview whenever typing pauses. The last answer stays until the next one comes. */
export function usePreview<I, T>(
  action: (input: I) => Promise<Outcome<T>>,
  input: NoInfer<I>,
  round = 0,
): Answer<T> & { isCurrent: boolean } {
  const [answer, setAnswer] = useState<Answer<T>>({ preview: null, refusal: null, question: "" })
  const question = JSON.stringify([input, round])
  const send = useEffectEvent(() => action(input))
  useEffect(() => {
    let isWanted = true
    const timer = setTimeout(async () => {
      // Without a connection the form goes on without hints; saving it reports the trouble.
      const outcome = await send().catch(() => null)
      if (isWanted && outcome)
        setAnswer(({ preview }) =>
          outcome.ok
            ? { preview: outcome.value, refusal: null, question }
            : { preview, refusal: outcome.refusal, question },
        )
    }, PAUSE_MS)
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  }, [question])
  return { ...answer, isCurrent: answer.question === question }
}
