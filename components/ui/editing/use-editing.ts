"use client"

import { useEffect, useRef } from "react"
import {
  type Clash,
  type Edited,
  type Editing,
  OWN_SAVES,
  type Question,
  REVISION_META,
  withTheirs,
} from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"

/** The head of a page can arrive a moment after its forms (milliseconds). */
const HEAD_ARRIVES = 1000

export type Choice = "goOn" | "theirs" | "back"
/** `spared`: fields that the user has not touched, and that keep the colleague's value whatever is chosen. */
export type Asking = { readonly spared: readonly Clash[]; readonly question: Question; readonly mayTakeTheirs: boolean }
type Ask = (asking: Asking) => Promise<Choice>

let ask: Ask | null = null
let own: Editing["own"] = []

/** Names who puts the question to the user. Returns how to take that back. */
export function askWith(asker: Ask): () => void {
  ask = asker
  return () => {
    ask = null
  }
}

function revisionOfPage(): number | null {
  const meta = document.querySelector<HTMLMetaElement>(`meta[name=${REVISION_META}]`)
  return meta && Number(meta.content)
}

type Send<I, O> = (input: I, editing: Editing) => Promise<(O & Edited) | null>

/**
 * Sends a form with the revision that the page had when the form appeared. When the save is held up, the user
 * chooses, and it is sent again. `isForm` false: a button, which only remembers what it wrote.
 */
export function useEditing(): <I, O extends Outcome<unknown>>(
  send: Send<I, O>,
  input: I,
  isForm: boolean,
) => Promise<O | null> {
  const opened = useRef<number | null>(null)
  useEffect(() => {
    const timer = setTimeout(() => {
      opened.current ??= revisionOfPage()
    }, HEAD_ARRIVES)
    return () => clearTimeout(timer)
  }, [])

  return async (send, typed, isForm) => {
    opened.current ??= revisionOfPage()
    let input = typed
    let seen: Omit<Editing, "own"> = { revision: isForm ? opened.current : null }
    for (;;) {
      const outcome = await send(input, { ...seen, own })
      if (outcome?.wrote) own = [...own, outcome.wrote].slice(-OWN_SAVES)
      const question = outcome?.question
      if (!question || !ask) return outcome
      const merged = "overwrite" in question ? withTheirs(input, question.overwrite.clashes) : null
      const clashes = "overwrite" in question ? question.overwrite.clashes : []
      const spared = clashes.filter((clash) => clash.isUntouched && withTheirs(input, [clash]) !== null)
      const choice = await ask({ question, mayTakeTheirs: merged !== null, spared })
      if (choice === "back") return outcome
      if (choice === "theirs" && merged !== null) input = merged
      else if ("overwrite" in question) {
        input = withTheirs(input, spared) ?? input
        seen = { ...seen, revision: question.overwrite.revision, overwrites: true }
      } else seen = { ...seen, agreed: question.consequences.digest }
    }
  }
}
