"use client"

import { useSearchParams } from "next/navigation"
import { useCallback, useEffect, useMemo, useState } from "react"
import type { WaiverActions } from "@/components/core/findings/waive-button"
import type { AddRoomAction } from "@/components/core/venues/new-room-dialog"
import { useAddressChoice } from "@/components/ui/use-address-choice"
import { trackColours } from "@/lib/core/meetings/rules/tracks"
import type { KindLabels } from "@/lib/core/meetings/schema/kinds"
import type { Undoable } from "@/lib/core/undo-steps/schema"
import type { VenueDto } from "@/lib/core/venues/schema"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import type { BoundByMeeting } from "@/lib/schedule/conflicts/rules/move-impact"
import { foldSlotConflicts } from "@/lib/schedule/conflicts/rules/slot-conflicts"
import type { ConflictPlan, Finding } from "@/lib/schedule/conflicts/schema"
import type { BoardDay, Placement } from "./board-geometry"
import { usualLayout } from "./calendar/use-columns"
import { DeskDialogs } from "./desk-dialogs"
import { DeskFooter } from "./desk-footer"
import { DeskHead } from "./desk-head"
import { DeskView } from "./desk-view"
import { FindingsPanel } from "./findings-panel"
import { makeHand } from "./hand/hand"
import { HandCard } from "./hand/hand-card"
import { HandWords } from "./hand/hand-words"
import { judgementOf } from "./hand/judgement"
import { whenIdle } from "./hand/when-idle"
import { unpackPeople } from "./packed-people"
import { type Layout, type OpenedDialog, type Scene, VIEWS, type View } from "./scene"
import { Tray } from "./tray"
import type { Approval, PreviewMove, ScheduleActions, WaivedFinding } from "./types"
import { useDeskActs } from "./use-desk-acts"
import { useLive } from "./use-live"
import { useNarrow } from "./use-narrow"
import { usePlanWords } from "./use-plan-words"
import { useSteps } from "./use-steps"
import { useTileFocus } from "./use-tile-focus"

/** Further data of the page: what depends on meetings, and the cursor for live updates. */
type BoardState = {
  bound: BoundByMeeting
  publishedVersion: number | null
  /** The user can go on to review and publish an edit. */
  offersPreview: boolean
  revision: number
  cursor: string
  kindLabels: KindLabels
  hasOpenSessions: boolean
  places: Scene["places"]
  /** Null when the user may not edit. */
  undoable: Undoable | null
}

type Props = {
  eventId: string
  /**
   * A ConflictPlan as JSON, without its participants. A single text is much faster to transfer than thousands of small
   * values, and an unchanged one keeps the state after a refresh.
   */
  plan: string
  /** Its participants, from `packPeople`. */
  people: string
  venues: readonly VenueDto[]
  venueName?: string
  /** Probably a phone. */
  narrow: boolean
  days: readonly BoardDay[]
  state: BoardState
  /** The day shown first, "2027-01-12". */
  initialDay: string
  /** A move to confirm when the page opens. */
  initialMove: Placement | null
  /** The open findings of the plan, waived ones separately; also JSON. */
  findings: string
  waived: readonly WaivedFinding[]
  editable: boolean
  mayExport: boolean
  /** Null when the user may not waive findings. */
  waiving: WaiverActions | null
  actions: ScheduleActions
  preview: PreviewMove
  approval: Approval
  addRoom: AddRoomAction | null
}

function useLoadedPlan(planText: string, people: string): ConflictPlan {
  const participants = useMemo(() => unpackPeople(people), [people])
  return useMemo((): ConflictPlan => ({ ...JSON.parse(planText), participants }), [planText, participants])
}

/** The open dialog. At first it is a move that another page has proposed, or the meeting that the address names. */
function useDialog(move: Props["initialMove"]): [OpenedDialog, (dialog: OpenedDialog) => void] {
  const meetingId = useSearchParams().get("meeting")
  const panel: OpenedDialog = meetingId ? { what: "panel", meetingId } : null
  return useState<OpenedDialog>(move ? { what: "move", placement: move } : panel)
}

/** The schedule of an event: its views, unscheduled meetings and conflicts. */
export function ScheduleDesk({
  eventId,
  plan: planText,
  people,
  venues,
  venueName,
  narrow: guessed,
  days,
  state,
  initialDay,
  initialMove,
  findings: findingsText,
  waived,
  editable,
  mayExport,
  waiving,
  actions,
  preview,
  approval,
  addRoom,
}: Props) {
  const [view, setView] = useAddressChoice<View>("view", "day", VIEWS)
  const [day, setDay] = useAddressChoice("day", initialDay)
  const [layout, setLayout] = useAddressChoice<Layout | "">("layout", "", ["calendar", "timeline"])
  const [opened, open] = useDialog(editable ? initialMove : null)
  const [announcement, say] = useState("")
  const [hand] = useState(makeHand)
  const loaded = useLoadedPlan(planText, people)
  const foundBefore = useMemo(() => JSON.parse(findingsText) as readonly Finding[], [findingsText])
  const narrow = useNarrow(guessed)
  const steps = useSteps({ eventId, meetings: loaded.meetings, actions, undoable: state.undoable, open })
  // A saved step brings its page with it, so polling must not ask for that page again.
  const live = useLive(eventId, state, { busy: steps.busy || steps.meetings !== loaded.meetings }, hand)

  const plan = useMemo<ConflictPlan>(
    () => (steps.meetings === loaded.meetings ? loaded : { ...loaded, meetings: steps.meetings }),
    [loaded, steps.meetings],
  )
  const planWords = usePlanWords(plan)
  const { prepared } = planWords.words
  const judgement = useMemo(() => judgementOf(prepared, state.bound), [prepared, state.bound])
  // Until the server answers, the same engine computes the findings after own steps here.
  const findings = useMemo(() => {
    if (plan === loaded) return foldSlotConflicts(foundBefore, prepared)
    const passed = new Set(waived.map((waiver) => waiver.finding.key))
    const unwaived = findConflicts(plan, prepared).filter((finding) => !passed.has(finding.key))
    return foldSlotConflicts(unwaived, prepared)
  }, [plan, loaded, foundBefore, waived, prepared])

  const today = useMemo(
    () => days.find((candidate) => candidate.iso === day) ?? days[0] ?? { iso: day, label: day, from: 0, to: 0 },
    [days, day],
  )
  const show = useCallback(
    (iso: string, next: View, chosen?: Layout) => {
      setDay(iso)
      setView(next)
      if (chosen) setLayout(chosen)
    },
    [setDay, setView, setLayout],
  )
  const colours = useMemo(() => trackColours(loaded.meetings), [loaded.meetings])
  const shown = {
    eventId,
    plan,
    venues,
    venueName,
    days,
    today,
    findings,
    editable,
    narrow,
    layout: useMemo(() => layout || usualLayout(plan, today), [layout, plan, today]),
    trackColours: colours,
    places: state.places,
    addRoom,
    hand,
    judgement,
    show,
    open,
    ...planWords,
    publishedVersion: state.publishedVersion,
    offersPreview: state.offersPreview,
    kindLabels: state.kindLabels,
    hasOpenSessions: state.hasOpenSessions,
    fresh: live.fresh,
  }
  const { root, place, save } = useDeskActs(shown, steps, say)
  const scene: Scene = { ...shown, place }
  useTileFocus(root)
  useEffect(() => whenIdle(judgement.ready), [judgement])

  return (
    <>
      <div ref={root} data-hand-root>
        <DeskHead scene={scene} view={view} mayExport={mayExport} isSaving={steps.busy} live={live} />
        <DeskView {...scene} view={view} />
        <Tray scene={scene} />
        <DeskFooter scene={scene} view={view} steps={steps} />
      </div>
      <HandWords scene={scene} news={announcement} />
      <HandCard scene={scene} />
      <FindingsPanel
        eventId={eventId}
        words={scene.words}
        findings={findings}
        waived={waived}
        editable={editable}
        waiving={waiving}
        askRoom={approval.actions.ask}
        onMove={(placement) => open({ what: "move", placement })}
        onOpen={(meetingId) => open({ what: "panel", meetingId })}
      />
      <DeskDialogs scene={scene} opened={opened} actions={actions} preview={preview} approval={approval} save={save} />
    </>
  )
}
