"use client"

import { usePathname, useRouter } from "next/navigation"
import { useRef, useState } from "react"
import { SharePanel } from "@/components/seating/seat-change/share-panel"
import { PendingBar } from "@/components/ui/pending-bar"
import { useAddressChoice } from "@/components/ui/use-address-choice"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import type { HallView } from "@/lib/core/venues/rules/view"
import type { PlanComparison } from "@/lib/seating/rules/plan-differences"
import { ChosenChange } from "./chosen-change"
import { DragCard } from "./drag-card"
import { EditorDialogs, type OpenDialog } from "./editor-dialogs"
import { EditorHead } from "./editor-head"
import { EditorStrips } from "./editor-strips"
import { EditorView } from "./editor-view"
import { Legend } from "./legend"
import { LastMessage } from "./said"
import type { SeatCanvasHandle } from "./seat-canvas"
import { SideColumn } from "./side-column"
import { Toolbar } from "./toolbar"
import type { SeatEditorProps } from "./types"
import { useCompare } from "./use-compare"
import { useDrag } from "./use-drag"
import { useEditorKeys } from "./use-editor-keys"
import { useGroup } from "./use-group"
import { useHand } from "./use-hand"
import { useLive } from "./use-live"
import { usePulse } from "./use-pulse"
import { useScene } from "./use-scene"
import { useShow } from "./use-show"
import { VerdictNote } from "./verdict-words"

const NO_DIFFERENCES: PlanComparison = { moved: [], came: [], left: [], same: 0 }

/** The seating of one meeting: the drawing or list, people without a seat, the selected person, and findings. */
export function SeatEditor(props: SeatEditorProps) {
  const { preview, others, actions, versions, against, lateChange } = props
  const { scene, steps } = useScene(props)
  const { eventId, plan, seats, index, people, judge, mayEdit } = scene
  const [view, setView] = useAddressChoice<HallView>("view", "hall", ["hall", "stage"])
  const [shown, setShown] = useAddressChoice("show", "map", ["map", "list"])
  const list = shown === "list"
  const [dialog, setDialog] = useState<OpenDialog>(null)
  const canvas = useRef<SeatCanvasHandle>(null)
  const search = useRef<HTMLInputElement>(null)
  const side = useRef<HTMLDivElement>(null)
  const root = useRef<HTMLDivElement>(null)
  const router = useRouter()
  const path = usePathname()

  const hand = useHand({ index, judge, people, mayEdit, make: steps.make })
  const drag = useDrag(canvas, hand, judge)
  const group = useGroup(seats, index, people, hand)
  const live = useLive(eventId, plan, steps)
  const comparison = useCompare(plan.geometry, seats, against?.seats ?? null) ?? NO_DIFFERENCES
  const show = useShow(canvas, hand, index, usePulse(hand.store))

  useEditorKeys(root, {
    undo: mayEdit ? steps.history.undo : undefined,
    redo: mayEdit ? steps.history.redo : undefined,
    search: () => search.current?.focus(),
    back: hand.putBack,
  })
  const move = (ids: readonly string[]) => setDialog({ kind: "move", ids })
  const changing = { planId: plan.id, slot: lateChange }

  return (
    <div ref={root} className="grid gap-4 pb-14 lg:grid-cols-[minmax(0,1fr)_300px] lg:pb-0">
      <section className="flex min-w-0 flex-col self-start overflow-hidden rounded-lg border border-line bg-white">
        <EditorHead
          {...{ scene, show, search }}
          history={steps.history}
          // Tables are seated on the floor plan.
          onArrange={() =>
            isRoundHall(plan.geometry) ? router.push(`${path}/tables`) : setDialog({ kind: "arrange" })
          }
          open={setDialog}
        />
        <EditorStrips {...{ scene, hand, live }} rehall={actions.rehall} onMove={move} onChanging={steps.expect} />
        <div
          className="relative min-h-0"
          style={{ height: "max(420px, calc(100vh - 290px - var(--review-bar, 0px)))" }}
        >
          <VerdictNote store={hand.store} />
          <EditorView
            {...{ scene, hand, drag, canvas, view, list, comparison }}
            only={group.only}
            flashed={live.flashed}
            onListed={(participationId) => {
              hand.select(participationId)
              // On a narrow screen the selected person is shown below the list.
              if (window.matchMedia("(max-width: 1023px)").matches) side.current?.scrollIntoView()
            }}
            open={setDialog}
          />
        </div>
        <Toolbar
          {...{ scene, hand, view, list }}
          onView={setView}
          onList={(on) => setShown(on ? "list" : "map")}
          history={steps.history}
          onGroup={group.carry}
        />
        <div className="border-line-2 border-t px-3 py-2">
          <Legend groups={plan.groups} seats={seats} people={people} only={group.only} onOnly={group.choose} />
        </div>
      </section>
      <SideColumn
        ref={side}
        {...{ scene, hand, drag }}
        compared={{ versions, against, comparison }}
        open={setDialog}
        onFinding={show.finding}
        onPerson={show.person}
        late={mayEdit ? <ChosenChange {...{ scene, hand }} {...changing} onChanging={steps.expect} /> : null}
        shared={mayEdit ? <SharePanel {...{ eventId, others }} {...changing} /> : null}
      />
      {steps.busy ? <PendingBar /> : null}
      <LastMessage store={hand.store} />
      <p aria-live="polite" className="sr-only">
        {live.news}
      </p>
      <DragCard store={hand.store} people={people} ref={drag.card} />
      <EditorDialogs
        {...{ scene, dialog, preview, others, actions }}
        onClose={() => setDialog(null)}
        onPlace={hand.place}
        onChanging={steps.expect}
      />
    </div>
  )
}
