"use client"

import { useEffect, useRef, useState } from "react"
import { useAction } from "@/components/ui/use-action"
import type { Refusal } from "@/lib/kernel/outcome"
import type { CorrectionReview } from "@/lib/workflows/editing/store/review-correction"
import { reviewCorrectionAction } from "../actions"

type Input = Parameters<typeof reviewCorrectionAction>[0]

/** Milliseconds without a further key, after which a reader is looked for. */
const QUIET = 300

type Reviewing = {
  readonly review: CorrectionReview | null
  readonly refusal: Refusal | null
  readonly busy: boolean
  /** Resolves to false when the edit would be refused. */
  readonly open: () => Promise<boolean>
  readonly findReader: (name: string) => void
  /** Who takes the tasks of those who are removed; "" = they keep them. */
  readonly tasksTo: string
  readonly chooseHeir: (id: string) => void
  readonly close: () => void
}

/** Loads the review of an edit. An answer that arrives after it was closed is dropped. */
export function useReview(input: Input): Reviewing {
  const [review, setReview] = useState<CorrectionReview | null>(null)
  const { run, busy, refusal, clear } = useAction((sent: Input) => reviewCorrectionAction(sent), {
    quiet: true,
    previews: true,
  })
  const [tasksTo, setTasksTo] = useState("")
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])
  const reload = async (change: Partial<Input>): Promise<void> => {
    const outcome = await run({ ...input, tasksTo, ...change })
    if (outcome?.ok) setReview((shown) => shown && outcome.value)
  }
  return {
    review,
    refusal,
    busy,
    open: async () => {
      const outcome = await run(input)
      if (outcome?.ok) setReview(outcome.value)
      return outcome?.ok !== false
    },
    findReader: (name) => {
      clearTimeout(timer.current)
      timer.current = setTimeout(() => void reload({ reader: name }), QUIET)
    },
    tasksTo,
    chooseHeir: (id) => {
      setTasksTo(id)
      void reload({ tasksTo: id })
    },
    close: () => {
      setTasksTo("")
      clearTimeout(timer.current)
      clear()
      setReview(null)
    },
  }
}
