"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useMemo, useState } from "react"
import { useProposal } from "@/components/cars/dispatch/use-proposal"
import { useToCall } from "@/components/core/notices/telling"
import { useAction } from "@/components/ui/use-action"
import type { Price } from "@/lib/cars/car-accounts/rules/price"
import type { OpenReport } from "@/lib/cars/car-accounts/schema/driver"
import type { Board } from "@/lib/cars/cars/queries/board"
import { firstToCall, leadsToCalls } from "@/lib/cars/cars/rules/arrangements"
import { tripChanges } from "@/lib/cars/cars/rules/effects"
import { judgeDraft } from "@/lib/cars/cars/rules/judge"
import { followedBy } from "@/lib/cars/cars/rules/moves"
import type { Posed } from "@/lib/cars/cars/rules/problem"
import { problemAfter, proposalOf, withOwnCar } from "@/lib/cars/cars/rules/replan"
import { isLive, tripOf } from "@/lib/cars/cars/rules/rides"
import { type ChangeKind, type Draft, NO_CHANGE } from "@/lib/cars/cars/schema/trip"
import type { Refusal } from "@/lib/kernel/outcome"
import { useDone } from "../_components/use-done"
import { dispatchAction } from "../actions"
import { draftOfHand, type Hand, type Subject } from "./hand"
import { tariffsOf } from "./prices"

/** A change that is shown and not yet carried out. With a `refusal` it cannot be. */
export type Pending = { readonly kind: ChangeKind; readonly draft: Draft; readonly refusal: Refusal | null }

/** A change that the search completes: `first` happens in any case. It holds only for the day as it was `seen` and `shown`. */
type Search = {
  readonly kind: ChangeKind
  readonly first: Draft
  readonly posed: Posed | null
  readonly seen: string
  readonly shown: Board
}

/** What the dispatcher has chosen and is about to do. `reports`: the drivers' open ones. `report`: the one that has led here. */
export function useDesk(
  board: Board,
  prices: readonly Price[],
  reports: readonly OpenReport[],
  report: OpenReport | null,
) {
  const { plan, day, seen } = board
  const t = useTranslations("cars")
  const done = useDone()
  const router = useRouter()
  const run = useProposal()
  const [chosen, setChosen] = useState<Subject | null>(null)
  const [hand, setHand] = useState<Hand | null>(null)
  const [search, setSearch] = useState<Search | null>(null)
  const [taken, setTaken] = useState<readonly Draft[]>([])
  const sayToCall = useToCall()
  const tariffs = useMemo(() => tariffsOf(plan, prices, day), [plan, prices, day])
  const stands =
    chosen &&
    ("tripId" in chosen
      ? plan.trips.some(({ id }) => id === chosen.tripId)
      : plan.requests.some(
          ({ id, state, shape }) =>
            id === chosen.requestId && isLive({ state }) && (chosen.leg === "OUT" || shape !== "ONE_WAY"),
        ))
  const subject = stands ? chosen : null

  const pending = useMemo((): Pending | null => {
    if (search) {
      if (search.seen !== seen) return { kind: search.kind, draft: NO_CHANGE, refusal: { code: "car_plan_changed" } }
      if (search.posed && !run.proposal) return null
      const { kind, first, posed, shown } = search
      const found = posed && run.proposal ? proposalOf(shown, kind, first, posed, run.proposal.trips) : first
      const draft = taken.reduce(followedBy, found)
      return { kind, draft, refusal: judgeDraft(plan, draft) }
    }
    if (!subject || !hand || hand.vehicleId === "") return null
    const kind = "tripId" in subject || tripOf(plan.trips, subject) ? "move" : "place"
    const outcome = draftOfHand(plan, subject, hand)
    if (!outcome.ok) return { kind, draft: NO_CHANGE, refusal: outcome.refusal }
    return tripChanges(plan, outcome.value).length > 0 ? { kind, draft: outcome.value, refusal: null } : null
  }, [search, taken, seen, run.proposal, plan, subject, hand])

  const drop = (): void => {
    run.drop()
    setSearch(null)
    setTaken([])
    setHand(null)
  }
  const saving = useAction(dispatchAction, {
    onDone: (value) => {
      drop()
      setChosen(null)
      sayToCall(value)
      done(t("board.done"), [])
    },
  })
  return {
    board,
    prices,
    reports,
    report,
    tariffs,
    subject,
    hand: subject ? hand : null,
    pending,
    sayToCall,
    drop,
    isBusy: saving.busy,
    /** From 0 to 1 while the search runs. */
    progress: search && run.state === "running" ? run.progress : null,
    stopSearch: run.stop,
    choose(next: Subject | null, put: Hand | null = null): void {
      drop()
      setChosen(next)
      setHand(put)
    },
    /** Shows a change. After a breakdown or a delay the search finds other cars for its riders; for `auto`, cars for all. */
    propose(kind: ChangeKind, happened: Draft): void {
      drop()
      const first = withOwnCar(board, kind, happened)
      const posed = problemAfter(board, kind, first, tariffs)
      setSearch({ kind, first, posed, seen, shown: board })
      if (posed) run.start(posed.problem)
    },
    /** Adds a way out to the change that is shown. It was made from the `planShown` of that change. */
    takeAlso: (way: Draft): void => setTaken([...taken, way]),
    /** Null while no way out was added. */
    takeBack: taken.length > 0 ? (): void => setTaken(taken.slice(0, -1)) : null,
    /** `answered`: the driver's report that the draft settles. A delay of the reported trip settles that by itself. */
    async carryOut(draft: Draft, answered?: string): Promise<void> {
      if (saving.busy) return
      const kind = pending?.draft === draft ? pending.kind : "wayOut"
      const isReported = kind === "delay" && report?.kind === "delay" && search?.first.put[0]?.id === report.tripId
      const outcome = await saving.run({ day, seen, ...draft, report: isReported ? report.nonce : answered })
      if (outcome && !outcome.ok) router.refresh()
      else if (outcome && leadsToCalls(plan, kind, draft))
        router.replace(`/cars?day=${day}&calls=${plan.now}&first=${firstToCall(plan, draft)}`)
    },
  }
}
export type Desk = ReturnType<typeof useDesk>
