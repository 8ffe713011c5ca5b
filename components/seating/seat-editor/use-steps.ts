"use client"

import { useRouter } from "next/navigation"
import { useEffect, useMemo, useRef, useState } from "react"
import { type TurnAction, useHistory } from "@/components/core/undo/use-history"
import { useSaveQueue } from "@/components/ui/saving/use-save-queue"
import type { Undoable } from "@/lib/core/undo-steps/schema"
import type { FloorEdit } from "@/lib/core/venues/schema/floor-plan"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { changedSeats, isEmptyStep, type PlanStep, withSteps } from "@/lib/seating/rules/steps"
import type { SeatingPlanDto, SeatingSeat, StepDone } from "@/lib/seating/schema"
import type { EditLayoutInput } from "@/lib/seating/schema/layout"
import type { SeatingActions } from "./types"

/** Findings are read again this long after the last confirmed step (milliseconds). */
const SETTLE = 1200

/** An edit of the floor plan, saved in turn with the changes of seats. */
type LayoutStep = { kind: "layout"; edit: FloorEdit }

type Doors = {
  eventId: string
  plan: SeatingPlanDto
  actions: Pick<SeatingActions, "move" | "lock"> & {
    turn: TurnAction
    editLayout?: (input: EditLayoutInput) => Promise<Outcome<StepDone>>
  }
  undoable: Undoable | null
}

/**
 * The plan on screen: as read by the page, plus own steps since then (see components/ui/saving). Changes of others are
 * applied below own steps. Undo and redo are kept by the server (see components/core/undo).
 */
export function useSteps({ eventId, plan, actions, undoable }: Doors) {
  const router = useRouter()
  const settle = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(settle.current), [])
  const readSoon = () => {
    clearTimeout(settle.current)
    settle.current = setTimeout(() => router.refresh(), SETTLE)
  }
  const target = { eventId, planId: plan.id }
  const send = async (step: PlanStep | LayoutStep): Promise<Outcome<StepDone>> => {
    if (step.kind === "move") return actions.move({ ...target, moves: [...step.moves] })
    if (step.kind === "lock")
      return actions.lock({ ...target, participationIds: [...step.participationIds], locked: step.locked })
    return actions.editLayout?.({ ...target, edit: step.edit }) ?? refuse({ code: "not_allowed" })
  }
  const { queue, sent, busy } = useSaveQueue<PlanStep | LayoutStep, StepDone>({
    save: async (step) => {
      clearTimeout(settle.current)
      const outcome = await send(step)
      if (outcome.ok) readSoon()
      return outcome
    },
    isRead: ({ revision }) => revision <= plan.revision,
  })
  const history = useHistory({
    eventId,
    read: undoable,
    turn: actions.turn,
    inTurn: (work) =>
      queue.inTurn(async () => {
        const seats = (await work())?.seats
        if (!seats) return null
        // The answer does not hold a layout that has come back.
        if (actions.editLayout) router.refresh()
        else readSoon()
        return { step: seats.step, answer: { revision: seats.revision, made: null } }
      }),
  })
  const made = useMemo(() => sent.map(({ step, answer }) => ({ step, revision: answer?.revision ?? null })), [sent])
  const seats: readonly SeatingSeat[] = useMemo(
    () =>
      withSteps(
        plan,
        made.flatMap(({ step, revision }) => (step.kind === "layout" ? [] : { step, revision })),
      ),
    [plan, made],
  )
  const edits = useMemo(
    () =>
      made.flatMap(({ step, revision }) =>
        step.kind === "layout" && (revision ?? Infinity) > plan.revision ? step.edit : [],
      ),
    [made, plan.revision],
  )
  const { foreign, expect } = useForeign(plan, seats, history.follow)

  return {
    seats,
    /** Edits of the floor plan that the page does not contain yet. */
    edits,
    busy: busy || history.busy,
    history,
    /** The revision on screen. A newer one on the server was made by somebody else. */
    known: Math.max(plan.revision, ...made.map(({ revision }) => revision ?? 0)),
    /** The seats changed by somebody else's last change. */
    foreign,
    make: (step: PlanStep | LayoutStep) => {
      if (step.kind === "layout" || !isEmptyStep(step))
        void history.follow(queue.make(step).then((answer) => answer?.made ?? null))
    },
    /** The server is about to change the whole plan (自动排座, 复制座次) for this user. */
    expect,
  }
}
export type Steps = ReturnType<typeof useSteps>

/** What somebody else had changed when the page was read again. */
function useForeign(
  plan: Pick<SeatingPlanDto, "revision" | "seats">,
  seats: readonly SeatingSeat[],
  follow: (read: Promise<"page">) => Promise<void>,
) {
  const [foreign, setForeign] = useState<readonly string[]>([])
  const before = useRef({ revision: plan.revision, seats })
  /** Called when the expected change is on the page. Until then it is the newest change, and nothing older is undone. */
  const expected = useRef<(() => void) | null>(null)
  useEffect(() => {
    const last = before.current
    before.current = { revision: plan.revision, seats }
    if (last.revision === plan.revision) return
    const changed = expected.current ? [] : changedSeats(last.seats, seats)
    expected.current?.()
    expected.current = null
    if (changed.length > 0) setForeign(changed)
  }, [plan, seats])
  const expect = (changing: boolean) => {
    expected.current?.()
    expected.current = null
    if (changing) void follow(new Promise((read) => (expected.current = () => read("page"))))
  }
  return { foreign, expect }
}
