"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useEffect, useMemo, useRef } from "react"
import { useHistory } from "@/components/core/undo/use-history"
import type { Sent } from "@/components/ui/saving/save-queue"
import { useSaveQueue } from "@/components/ui/saving/use-save-queue"
import { afterStep, type BoardStep } from "@/lib/core/meetings/rules/steps"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { MadeStep, Undoable } from "@/lib/core/undo-steps/schema"
import { accept } from "@/lib/kernel/outcome"
import type { OpenedDialog } from "./scene"
import type { ScheduleActions } from "./types"

/** The page is read again this long after the last saved step, so that the confirmation is painted first (milliseconds). */
const SETTLE = 100

type Revisions = Readonly<Record<string, number>>
type Answer = { revisions: Revisions; made: MadeStep }
/** `seen`: the revisions on screen when the step was made. The server refuses outdated ones. */
type SeenStep = BoardStep & { seen: Revisions }

const revisionsOf = (meetings: readonly MeetingPlan[]): Revisions =>
  Object.fromEntries(meetings.map(({ id, revision }) => [id, revision]))

/** True when the page shows these revisions or newer ones. */
const isShown = ({ revisions }: Answer, base: ReadonlyMap<string, MeetingPlan>): boolean =>
  Object.entries(revisions).every(([id, revision]) => (base.get(id)?.revision ?? revision) >= revision)

function overlaid(meetings: readonly MeetingPlan[], { step, answer }: Sent<SeenStep, Answer>) {
  const moved = afterStep(meetings, step)
  if (!answer) return moved
  return moved.map((meeting) => {
    const revision = answer.revisions[meeting.id]
    return revision === undefined || revision <= meeting.revision ? meeting : { ...meeting, revision }
  })
}

type Doors = {
  eventId: string
  meetings: readonly MeetingPlan[]
  actions: Pick<ScheduleActions, "moves" | "turn">
  undoable: Undoable | null
  open: (what: OpenedDialog) => void
}

/**
 * The meetings on screen: as read by the page, plus own steps since then (see components/ui/saving). `undoable`: what the
 * server offers to take back (see components/core/undo).
 */
export function useSteps({ eventId, meetings, actions, undoable, open }: Doors) {
  const t = useTranslations("board")
  /** The latest revision of each meeting written by an own step. */
  const own = useRef(new Map<string, number>())
  const base = useMemo(() => new Map(meetings.map((meeting) => [meeting.id, meeting])), [meetings])
  const wrote = (revisions: Revisions): void => {
    for (const [id, revision] of Object.entries(revisions)) own.current.set(id, revision)
  }

  const router = useRouter()
  const settle = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(settle.current), [])

  const save = async ({ shifts, seen }: SeenStep) => {
    clearTimeout(settle.current)
    const moves = shifts.map(({ meetingId, after }) => ({
      meetingId,
      ...after,
      // The revision on screen when the step was made, or the one written by an earlier own step.
      revision: Math.max(own.current.get(meetingId) ?? 0, seen[meetingId] ?? 0),
    }))
    const outcome = await actions.moves({ eventId, moves })
    if (!outcome.ok) return outcome
    wrote(outcome.value.revisions)
    settle.current = setTimeout(() => router.refresh(), SETTLE)
    return accept(outcome.value)
  }
  const { queue, sent, busy } = useSaveQueue<SeenStep, Answer>({
    save,
    isRead: (answer) => isShown(answer, base),
    offer: (step) => ({
      label: t("look"),
      onSelect: () => open({ what: "panel", meetingId: step.shifts[0]?.meetingId ?? "" }),
    }),
  })
  const history = useHistory({
    eventId,
    read: undoable,
    turn: actions.turn,
    // The page is read anew with the answer, so nothing has to be shown on top of it.
    inTurn: (work) =>
      queue.inTurn(async () => {
        wrote((await work())?.revisions ?? {})
        return null
      }),
  })
  const shown = useMemo(
    () => sent.filter(({ answer }) => answer === null || !isShown(answer, base)).reduce(overlaid, meetings),
    [sent, base, meetings],
  )

  return {
    meetings: shown,
    busy: busy || history.busy,
    history,
    /** Makes a step. Returns how it can be taken back; null when it was refused. `seen`: the revisions when it was grabbed. */
    make: async (step: BoardStep, seen: Revisions = revisionsOf(shown)): Promise<Answer | null> => {
      if (step.shifts.length === 0) return { revisions: {}, made: null }
      const saved = queue.make({ ...step, seen })
      void history.follow(saved.then((answer) => answer?.made ?? null))
      return saved
    },
  }
}
export type Steps = ReturnType<typeof useSteps>
