"use client"

import { useRouter } from "next/navigation"
import { useRef, useState, useSyncExternalStore } from "react"
import type { Outcome } from "@/lib/kernel/outcome"
import { useRefusalWords } from "../refusal-words"
import { useToast } from "../toasts"
import { isFromUpgrade } from "../upgrade/from-upgrade"
import { useFailure } from "../upgrade/use-failure"
import { makeSaveQueue, type SaveOptions, type SaveQueue, type Sent } from "./save-queue"

type QueueOptions<Step, Answer> = Omit<SaveOptions<Step, Answer>, "save"> & {
  /** The server action that saves a step. */
  save: (step: Step) => Promise<Outcome<Answer>>
  /** A button beside the message of a refusal, e.g. to look at the refused step. */
  offer?: (step: Step) => { label: string; onSelect: () => void }
}

/**
 * The steps made on a page; see `makeSaveQueue`. When a step is refused, shows a message and reloads the page. `doors`
 * is read when needed, so it may refer to the current state.
 */
export function useSaveQueue<Step, Answer>(
  options: QueueOptions<Step, Answer>,
): { queue: SaveQueue<Step, Answer>; sent: readonly Sent<Step, Answer>[]; busy: boolean } {
  const router = useRouter()
  const fail = useFailure()
  const words = useRefusalWords()
  const tell = useToast()
  const save = async (step: Step): Promise<Answer | null> => {
    try {
      const outcome = await options.save(step)
      if (outcome.ok) return outcome.value
      tell(words(outcome.refusal), "refused", options.offer?.(step))
    } catch (error) {
      fail(error, options.offer?.(step))
      // Reading the page from a newer server would reload it before the message is read.
      if (isFromUpgrade(error)) return null
    }
    router.refresh()
    return null
  }
  const latest = useRef<SaveOptions<Step, Answer>>({ ...options, save })
  latest.current = { ...options, save }
  const [queue] = useState(() => makeSaveQueue<Step, Answer>(() => latest.current))
  const sent = useSyncExternalStore(queue.subscribe, queue.get, queue.get)
  return { queue, sent, busy: sent.some(({ answer }) => answer === null) }
}
