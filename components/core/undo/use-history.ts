"use client"

import { useRouter } from "next/navigation"
import { useReducer, useRef } from "react"
import type { z } from "zod"
import { useToCall } from "@/components/core/notices/telling"
import { useEditing } from "@/components/ui/editing/use-editing"
import { useToast } from "@/components/ui/toasts"
import { isFromUpgrade } from "@/components/ui/upgrade/from-upgrade"
import { useFailure } from "@/components/ui/upgrade/use-failure"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { MadeStep, StepHead, Undoable } from "@/lib/core/undo-steps/schema"
import type { Edited, Editing } from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Turned, undoOrRedoInput } from "@/lib/workflows/undo/schema"
import { useStepWords } from "./use-step-words"
import { useTurnRefusal } from "./use-turn-refusal"

export type TurnAction = (
  input: z.input<typeof undoOrRedoInput>,
  editing?: Editing,
) => Promise<Outcome<Turned> & Edited>

export type HistoryOptions = {
  eventId: string
  /** As the page has read it. Null: the user may not edit here. */
  read: Undoable | null
  turn: TurnAction
  /** Runs undo and redo in their turn, after the changes that are still being saved. */
  inTurn?: (work: () => Promise<Turned | null>) => Promise<void>
}

const NOTHING: Undoable = { revision: 0, zone: "UTC", undo: [], redo: [] }
/** Refusals after which the step can never be taken back: the next one is offered instead. */
const FOR_GOOD = new Set(["step_overtaken", "no_such_step", "step_turned_already", "step_final", "changed_since"])

/**
 * Undo and redo of one's own changes on a page. They are kept by the server, so they outlast the page. Every press names the step
 * it means: the one on the button. A second press while the first is on its way means the same step, and does nothing.
 */
export function useHistory(options: HistoryOptions) {
  const { read, eventId } = options
  const router = useRouter()
  const fail = useFailure()
  const tellRefusal = useTurnRefusal()
  const tell = useToast()
  const sayToCall = useToCall()
  const edit = useEditing()
  const steps = useStepWords(read?.zone ?? NOTHING.zone)
  const [, show] = useReducer((count: number) => count + 1, 0)
  /** What the server has answered since the page was read. */
  const answered = useRef<Undoable>(NOTHING)
  const passed = useRef(new Set<string>())
  /** "page": the change is on the page that is read after it. */
  const saving = useRef<Promise<MadeStep | "page"> | null>(null)
  const turning = useRef(false)
  const latest = useRef(options)
  latest.current = options

  const now = (): Undoable => {
    const page = latest.current.read ?? NOTHING
    const { undo, ...rest } = answered.current.revision > page.revision ? answered.current : page
    return { ...rest, undo: undo.filter(({ id }) => !passed.current.has(id)) }
  }

  /** Takes this step back, or makes it again. */
  const turn = async (step: StepHead, redo: boolean, anyway = false): Promise<void> => {
    const { inTurn = async (work) => void (await work()), turn: ask } = latest.current
    await inTurn(async () => {
      let failure: unknown
      const outcome = await edit<Parameters<TurnAction>[0], Outcome<Turned>>(
        ask,
        { eventId, stepId: step.id, redo, anyway },
        false,
      ).catch((error: unknown) => {
        failure = error
        return null
      })
      if (outcome?.ok) {
        answered.current = outcome.value.now ?? NOTHING
        tell(steps.t(redo ? "redone" : "undone", { what: steps.what(step) }))
        sayToCall({ toCall: outcome.value.toCall ?? [] })
        return outcome.value
      }
      // The user was shown whom it would tell, and has gone back.
      if (outcome?.refusal.code === "not_agreed") return null
      if (outcome) tellRefusal(outcome.refusal, () => void alone(() => turn(step, redo, true)))
      else fail(failure)
      if (outcome && FOR_GOOD.has(outcome.refusal.code)) passed.current.add(step.id)
      if (!isFromUpgrade(failure)) router.refresh()
      return null
    })
  }
  const alone = async (work: () => Promise<void>): Promise<void> => {
    if (turning.current) return
    turning.current = true
    show()
    try {
      await work()
    } finally {
      turning.current = false
      show()
    }
  }
  const press = (redo: boolean) =>
    alone(async () => {
      // What is being saved at this moment is the newest change. If it is refused, no older one is taken back for it.
      const made = saving.current ? await saving.current : "page"
      const step = made === "page" ? now()[redo ? "redo" : "undo"][0] : redo ? undefined : made?.step
      if (step) await turn(step, redo)
    })

  const { undo, redo } = now()
  return {
    /** The page with all changes of the event, or of the office. */
    address: eventId === OFFICE_ID ? "/history" : `/events/${eventId}/history`,
    canUndo: undo.length > 0 || saving.current !== null,
    canRedo: redo.length > 0 && saving.current === null,
    busy: turning.current,
    undoLabel: steps.label(undo[0], false),
    redoLabel: steps.label(redo[0], true),
    undo: () => void press(false),
    redo: () => void press(true),
    /** Takes one step back that was named elsewhere, e.g. in a message. */
    takeBack: (step: StepHead) => void alone(() => turn(step, false)),
    /** Tells of a change that is being saved: it is the next to be taken back. */
    follow: async (made: Promise<MadeStep | "page">): Promise<void> => {
      saving.current = made
      show()
      const answer = await made.catch(() => null)
      if (saving.current === made) saving.current = null
      if (answer && answer !== "page") {
        const { undo: older, zone } = now()
        answered.current = { revision: answer.revision, zone, undo: [answer.step, ...older], redo: [] }
      }
      show()
    },
  }
}
export type PageHistory = ReturnType<typeof useHistory>
