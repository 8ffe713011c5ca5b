"use client"

import { useDeferredValue, useMemo } from "react"
import { blocksPublishing } from "@/lib/kernel/severity"
import { movesOf } from "@/lib/schedule/arrangement/rules/from-plan/back"
import { findingsAbout as aboutOf, proposalEffect } from "@/lib/schedule/arrangement/rules/from-plan/effect"
import { moveReasons, withoutNeedless } from "@/lib/schedule/arrangement/rules/from-plan/reasons"
import { keepTogether } from "@/lib/schedule/arrangement/rules/from-plan/settle"
import type { ProposedMove } from "@/lib/schedule/arrangement/schema/wishes"
import type { Proposal, Run } from "./types"

/**
 * The result of the search as moves, judged by the conflict engine. When the search has ended, related meetings are
 * moved together again.
 */
export function useProposal(run: Run | null): Proposal | null {
  const seen = useDeferredValue(run)
  const { arranged, repaired, keepsMuch, state, plan, built, about } = seen ?? {}
  return useMemo(() => {
    if (!plan || !built || !about) return null
    const settled = (): readonly ProposedMove[] => {
      const found = movesOf(plan, built, arranged?.assignments ?? [])
      if (state !== "done") return found
      const movable = new Set(built.meetingIds.filter((_, index) => built.movable[index]))
      const together = keepTogether(plan, found, movable)
      return keepsMuch ? withoutNeedless(plan, together) : together
    }
    if (!repaired && !arranged) return null
    const moves = repaired ?? settled()
    const effect = proposalEffect(plan, moves)
    const reasons = moveReasons(plan, moves)
    const open = [...effect.remaining, ...effect.arising].filter(blocksPublishing)
    // A repair leaves nothing open of what it was asked for.
    const concerned = new Set(repaired ? effect.arising.filter(blocksPublishing) : aboutOf(open, about))
    const elsewhere = open.filter((finding) => !concerned.has(finding))
    return { moves, effect, reasons, left: concerned.size, elsewhere: new Set(elsewhere.map((finding) => finding.id)) }
  }, [arranged, repaired, keepsMuch, state, plan, built, about])
}
