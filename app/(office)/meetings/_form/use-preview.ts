"use client"

import { useEffect, useEffectEvent, useState } from "react"
import type { Refusal } from "@/lib/kernel/outcome"
import type { MeetingPreview } from "@/lib/workflows/small-meetings/queries/preview"
import type { PreviewInput } from "@/lib/workflows/small-meetings/schema"
import { previewMeetingAction } from "../actions"

const PAUSE_MS = 250

type Answer = { preview: MeetingPreview | null; refusal: Refusal | null; question: string }

/** Asks the server about people, rooms and conflicts whenever typing pauses. The last answer stays until the next one comes. */
export function usePreview(input: PreviewInput, round: number): Answer & { isCurrent: boolean } {
  const [answer, setAnswer] = useState<Answer>({ preview: null, refusal: null, question: "" })
  const question = JSON.stringify([input, round])
  const send = useEffectEvent(() => previewMeetingAction(input))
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
