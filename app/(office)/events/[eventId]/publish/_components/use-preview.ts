"use client"

import { useEffect, useRef, useState } from "react"
import { useFailure } from "@/components/ui/upgrade/use-failure"
import type { Refusal } from "@/lib/kernel/outcome"
import type { PreviewInput, ReviewChoices, ReviewPreview } from "@/lib/workflows/review/schema"
import { previewReviewAction } from "../actions"

/** Milliseconds without a further choice, after which the server is asked. */
const QUIET = 300

export const NO_CHOICES: ReviewChoices = { held: [], decisions: {}, compared: null }

type Answer = { readonly asked: string; readonly preview: ReviewPreview | null; readonly refusal: Refusal | null }

/** `isCurrent`: it was worked out for the present changes and decisions. The last one stays visible meanwhile. */
export type LoadedPreview = Omit<Answer, "asked"> & { readonly isCurrent: boolean }

/** Loads the preview for these choices, and again when `stamp` changes. Null: nothing is to be published. */
export function usePreview(input: PreviewInput | null, stamp: string): LoadedPreview {
  const [answer, setAnswer] = useState<Answer | null>(null)
  const asked = JSON.stringify([stamp, input?.held, input?.decisions])
  const request = JSON.stringify([stamp, input])
  const latest = useRef({ input, asked, fail: useFailure(), isFirst: true })
  latest.current = { ...latest.current, input, asked }
  // biome-ignore lint/correctness/useExhaustiveDependencies: `request` stands for the input, which is a new object at each render
  useEffect(() => {
    const { input: sent, asked: key, fail, isFirst } = latest.current
    let isWanted = true
    const load = async (): Promise<void> => {
      latest.current.isFirst = false
      const outcome = sent && (await previewReviewAction(sent))
      if (isWanted)
        setAnswer({
          asked: key,
          preview: outcome?.ok ? outcome.value : null,
          refusal: outcome?.ok === false ? outcome.refusal : null,
        })
    }
    const timer = setTimeout(() => load().catch((error) => isWanted && fail(error)), isFirst ? 0 : QUIET)
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  }, [request])
  return { preview: answer?.preview ?? null, refusal: answer?.refusal ?? null, isCurrent: answer?.asked === asked }
}
