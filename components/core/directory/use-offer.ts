"use client"

import { type ChangeEvent, type InputHTMLAttributes, type KeyboardEvent, useState } from "react"
import { optionKeys } from "@/components/ui/option-keys"
import { type Candidate, hasName, isFirstMeant, onlyNamed } from "@/lib/core/names/rules/candidates"
import { type CandidateSource, useCandidates } from "./use-candidates"

export type OfferInput = {
  from: CandidateSource
  except: readonly string[]
  offersNew: boolean
  /** A whole name that was typed is chosen when the field is left. Not for people, who have namesakes. */
  takesTyped?: boolean
  /** A name that finds nobody is chosen as new by Enter, and when the field is left. */
  takesNew?: boolean
  /** The one option for a text that finds nobody because it holds several names. Null for any other text. */
  pasted?: (text: string) => Candidate | null
  onChoose: (choice: Candidate, typed: string) => void
}

export type Offer = {
  query: string
  isOpen: boolean
  offered: readonly Candidate[]
  /** The option that Enter takes, or -1. */
  at: number
  /** Why nothing is offered. */
  state: "asking" | "failed" | "none"
  choose: (choice: Candidate | undefined) => void
  handlers: InputHTMLAttributes<HTMLInputElement>
}

/** So many are offered at once; typing more finds the others. */
const SHOWN = 50

/** What is typed into a picker, what it offers for that, and its keys. */
export function useOffer({ from, except, offersNew, takesTyped, takesNew, pasted, onChoose }: OfferInput): Offer {
  const [typed, setTyped] = useState("")
  const [isWanted, setWanted] = useState(false)
  /** Null until an arrow is pressed. */
  const [moved, setMoved] = useState<number | null>(null)
  const query = typed.trim()
  const answer = useCandidates(isWanted ? from : [], query)
  const isAnswered = isWanted && typeof answer !== "string"
  const found = isAnswered ? answer : []
  const several = isAnswered && query !== "" && found.length === 0 ? pasted?.(query) : null
  const listed = several ? [several] : found.filter(({ id }) => !except.includes(id)).slice(0, SHOWN)
  const isNew = offersNew && isAnswered && query !== "" && !several && !found.some((other) => hasName(other, query))
  const offered = isNew ? [...listed, { id: "", name: query }] : listed
  const isOpen = isWanted && (query !== "" || offered.length > 0)
  const isOnlyNew = takesNew === true && isNew && listed.length === 0
  const at = moved ?? (isOnlyNew || (query !== "" && isFirstMeant(listed)) ? 0 : -1)
  const show = (text: string, wanted: boolean): void => {
    setTyped(text)
    setWanted(wanted)
    setMoved(null)
  }
  const choose = (choice: Candidate | undefined): void => {
    if (!choice) return
    onChoose(choice, query)
    show("", false)
  }
  const keys = optionKeys(
    offered.length,
    (next) => setMoved(offered.length > 0 ? next(at) : null),
    () => choose(offered[at]),
    () => show("", false),
  )
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing) return
    if (isOpen) keys(event)
    else if (event.key === "ArrowDown") {
      event.preventDefault()
      setWanted(true)
      setMoved(0)
    }
    if (event.defaultPrevented) event.stopPropagation()
  }
  const handlers = {
    value: typed,
    onChange: ({ target }: ChangeEvent<HTMLInputElement>) => show(target.value, true),
    onFocus: () => setWanted(query !== ""),
    onClick: () => setWanted(true),
    onBlur: () => {
      show(typed, false)
      if (isOnlyNew) choose(offered[0])
      else if (takesTyped) choose(onlyNamed(listed, query))
    },
    onKeyDown,
  }
  return { query, isOpen, offered, at, state: typeof answer === "string" ? answer : "none", choose, handlers }
}
