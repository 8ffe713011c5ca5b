"use client"

import { useState } from "react"
import type { PasteReading } from "@/lib/workflows/placeholders/rules/paste/read-paste"
import type { PlaceChange } from "@/lib/workflows/placeholders/schema/changes"
import type { Proposal, SourceLine } from "@/lib/workflows/placeholders/schema/paste"
import type { SourceWords } from "./source-text"

export type Pasted = { readonly text: string; readonly reading: PasteReading }

/** The line of a proposal that was typed into its cell. */
export const TYPED = -1

export const rowIdOf = ({ options: [change] }: Proposal): string | null => ("id" in change ? change.id : null)

export type Paste = {
  readonly pasted: Pasted | null
  /** The source, with what the user has decided since. */
  readonly lines: readonly SourceLine[]
  readonly proposals: readonly Proposal[]
  readonly chosen: SourceWords | null
  /** The digests of the lines in which nothing is left open. */
  readonly settledLines: string[]
  readonly show: (pasted: Pasted | null) => void
  readonly choose: (words: SourceWords | null) => void
  /** Puts a proposal into its row, in place of any other there. The chosen words then count as used. */
  readonly propose: (proposal: Proposal) => void
  readonly confirm: (proposal: Proposal, change: PlaceChange) => void
  readonly dismiss: (proposal: Proposal) => void
}

/** What has been pasted or typed and is not saved yet. */
export function usePaste(first: Pasted | null): Paste {
  const [pasted, setPasted] = useState(first)
  const [proposals, setProposals] = useState(first?.reading.proposals ?? [])
  const [placed, setPlaced] = useState<readonly SourceWords[]>([])
  const [chosen, choose] = useState<SourceWords | null>(null)
  const lines = (pasted?.reading.lines ?? []).map((pieces, line) => {
    const own = proposals.filter((proposal) => proposal.line === line)
    const isAsking = own.some(({ doubt }) => doubt !== null)
    return pieces.map(({ text, use }, at): SourceLine[number] => {
      const isTaken =
        use === "used" || use === "offered" || placed.some((words) => words.line === line && words.at === at)
      if (!isTaken) return { text, use }
      return { text, use: own.length === 0 ? "understood" : isAsking && use !== "used" ? "offered" : "used" }
    })
  })
  const isOpen = (line: number): boolean =>
    proposals.some((proposal) => proposal.line === line && proposal.doubt) ||
    (lines[line] ?? []).some(({ use }) => use === "unused")
  return {
    pasted,
    lines,
    proposals,
    chosen,
    choose,
    settledLines: (pasted?.reading.digests ?? []).filter((digest, line) => digest !== "" && !isOpen(line)),
    show(next) {
      setPasted(next)
      setProposals(next?.reading.proposals ?? [])
      setPlaced([])
      choose(null)
    },
    propose(proposal) {
      const id = rowIdOf(proposal)
      const isMoved = (other: Proposal): boolean =>
        other.doubt !== null &&
        other.line === chosen?.line &&
        nameIn(other) !== undefined &&
        nameIn(other) === nameIn(proposal)
      setProposals((all) => [
        ...all.filter((other) => (id === null || rowIdOf(other) !== id) && !isMoved(other)),
        proposal,
      ])
      if (chosen && proposal.line === chosen.line) setPlaced([...placed, chosen])
      choose(null)
    },
    confirm(proposal, change) {
      const id = rowIdOf(proposal)
      const isReplaced = (other: Proposal): boolean => other !== proposal && "id" in change && rowIdOf(other) === id
      setProposals((all) =>
        all
          .filter((other) => !isReplaced(other))
          .map((other) => (other === proposal ? { ...other, options: [change], doubt: null } : other)),
      )
    },
    dismiss: (proposal) => setProposals((all) => all.filter((other) => other !== proposal)),
  }
}

const nameIn = ({ options: [change] }: Proposal): string | undefined =>
  "person" in change ? change.person?.name : undefined
