"use client"

import { useEffect, useRef, useState, useTransition } from "react"
import type { Edited, Editing } from "@/lib/kernel/editing"
import type { Outcome, Refusal } from "@/lib/kernel/outcome"
import { useEditing } from "./editing/use-editing"
import { guardQueue } from "./guard-queue"
import { holdFocus } from "./hold-focus"
import { useRefusalWords } from "./refusal-words"
import { useToast } from "./toasts"
import { forgetTypedWork, formInUse } from "./typed-work"
import { useFailure } from "./upgrade/use-failure"
import { refuseUpload } from "./upload-limit"

/**
 * Runs a server action: `run(input)` resolves to its outcome. A refusal is shown as a toast and kept in `refusal` until
 * the next run. `done`: the message after success. Network errors are reported as well. The focus stays near what was
 * pressed, even when that disappears. What was typed in its form then counts as saved, unless the action only `previews`.
 * A save that would overwrite a colleague's work, or that touches something else, asks first.
 * For that, a function around the action passes on its second argument.
 */
export function useAction<I, T, R extends Refusal>(
  action: (input: I, editing?: Editing) => Promise<Outcome<T, R> & Edited>,
  options: {
    done?: string | ((value: T) => string)
    onDone?: (value: T) => void
    quiet?: boolean
    previews?: boolean
  } = {},
) {
  const fail = useFailure()
  const words = useRefusalWords()
  const tell = useToast()
  const edit = useEditing()
  const [busy, start] = useTransition()
  const [refusal, setRefusal] = useState<R | null>(null)

  const giveBack = useRef<(() => void) | null>(null)
  useEffect(() => {
    if (busy) return
    giveBack.current?.()
    giveBack.current = null
  }, [busy])
  // The last one of a list takes its list with it.
  useEffect(() => () => queueMicrotask(giveBack.current ?? (() => {})), [])

  const send = (input: I, editing: Editing, form: Element | null): Promise<(Outcome<T, R> & Edited) | null> =>
    new Promise((resolve) => {
      giveBack.current = holdFocus()
      start(async () => {
        try {
          // Whoever can send a file shows any refusal by its words.
          const outcome: Outcome<T, R> & Edited =
            (refuseUpload(input) as Outcome<T, R> | null) ?? (await guardQueue(action(input, editing)))
          if (outcome.ok) {
            forgetTypedWork(form)
            setRefusal(null)
            if (options.done) tell(typeof options.done === "function" ? options.done(outcome.value) : options.done)
            options.onDone?.(outcome.value)
          } else {
            setRefusal(outcome.question ? null : outcome.refusal)
            if (!options.quiet && !outcome.question) tell(words(outcome.refusal), "refused")
          }
          resolve(outcome)
        } catch (error) {
          fail(error)
          resolve(null)
        }
      })
    })

  const run = (input: I): Promise<Outcome<T, R> | null> => {
    const form = options.previews ? null : formInUse()
    return edit((sent, editing) => send(sent, editing, form), input, form !== null)
  }

  return { run, busy, refusal, clear: () => setRefusal(null) }
}
