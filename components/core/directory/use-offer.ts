"use client"

import { type KeyboardEvent, useState } from "react"
import type { ComboboxProps, Option } from "@/components/ui/combobox"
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

type Offer = {
  query: string
  offered: readonly Candidate[]
  /** Why nothing is offered. */
  state: "asking" | "failed" | "none"
  choose: (choice: Candidate | undefined) => void
  /** The props of the `Combobox`. */
  field: Omit<ComboboxProps<Option>, "listLabel" | "options" | "onChoose">
}

/** So many are offered at once; typing more finds the others. */
const SHOWN = 50

/** What is typed into a picker, and what it offers for that. */
export function useOffer({ from, except, offersNew, takesTyped, takesNew, pasted, onChoose }: OfferInput): Offer {
  const [typed, setTyped] = useState("")
  const [isWanted, setWanted] = useState(false)
  const [isOpenedByArrow, setOpenedByArrow] = useState(false)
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
  const highlightsFirst = isOpenedByArrow || isOnlyNew || (query !== "" && isFirstMeant(listed))
  const show = (text: string, wanted: boolean): void => {
    setTyped(text)
    setWanted(wanted)
    setOpenedByArrow(false)
  }
  const choose = (choice: Candidate | undefined): void => {
    if (!choice) return
    onChoose(choice, query)
    show("", false)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "ArrowDown") return
    event.preventDefault()
    event.stopPropagation()
    setWanted(true)
    setOpenedByArrow(true)
  }
  const field = {
    value: typed,
    isOpen,
    highlightsFirst,
    onType: (text: string) => show(text, true),
    onEscape: () => show("", false),
    onFocus: () => setWanted(query !== ""),
    onClick: () => setWanted(true),
    onBlur: () => {
      show(typed, false)
      if (isOnlyNew) choose(offered[0])
      else if (takesTyped) choose(onlyNamed(listed, query))
    },
    onKeyDown,
  }
  return { query, offered, state: typeof answer === "string" ? answer : "none", choose, field }
}
