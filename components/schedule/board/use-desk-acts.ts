"use client"

import { useTranslations } from "next-intl"
import { useCallback, useEffect, useRef } from "react"
import { useToast } from "@/components/ui/toasts"
import { movedMeetings } from "@/lib/core/meetings/rules/moved"
import { parallelGroups } from "@/lib/core/meetings/rules/parallel-groups"
import { type MeetingPlace, stepTo } from "@/lib/core/meetings/rules/steps"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { blocksPublishing } from "@/lib/kernel/severity"
import { affectsNobody } from "@/lib/schedule/conflicts/rules/move-impact"
import { defaultPlacement } from "./board-geometry"
import { attachKeys } from "./hand/attach-keys"
import { attachPointer } from "./hand/attach-pointer"
import type { HandActs } from "./hand/context"
import type { Hand } from "./hand/hand"
import type { Scene } from "./scene"
import type { Steps } from "./use-steps"

/**
 * Connects the board with dragging: which meetings can be moved, and what happens when they are dropped. `root`
 * contains days, board and tray.
 */
export function useDeskActs(scene: Omit<Scene, "place">, steps: Steps, say: (words: string) => void) {
  const t = useTranslations("board")
  const history = useTranslations("undo")
  const tell = useToast()
  const { plan, days, today, editable, hand, open, judgement } = scene
  const find = (id: string) => plan.meetings.find((meeting) => meeting.id === id)

  const step = (meeting: MeetingPlan, spot: MeetingPlace, family: boolean, slot: boolean) =>
    stepTo(plan.meetings, movedMeetings(plan.meetings, { meetingId: meeting.id, ...spot, family, slot }))

  /** Saves a move. The toast offers to undo it. */
  const save = async (
    meeting: MeetingPlan,
    spot: MeetingPlace,
    family: boolean,
    seen: number,
    slot = false,
  ): Promise<boolean> => {
    const revisions = Object.fromEntries(plan.meetings.map(({ id, revision }) => [id, revision]))
    const saved = await steps.make(step(meeting, spot, family, slot), { ...revisions, [meeting.id]: seen })
    if (saved === null) return false
    const made = saved.made?.step
    const undo = made && { label: history("undo"), onSelect: () => latest.current.steps.history.takeBack(made) }
    const { title } = (slot && parallelGroups(plan.meetings).get(meeting.id)) || meeting
    tell(t(spot.from === null ? "shelved" : "moved", { title }), "done", undo)
    return true
  }
  const putDown = (inHand: Hand, alone?: boolean): void => {
    const { meeting, spot } = inHand
    const above = plan.meetings.some(
      (other) => other.parentId === meeting.id && other.from !== null && !other.cancelled,
    )
    const movesSlot =
      parallelGroups(plan.meetings).has(meeting.id) && (spot.from !== meeting.from || spot.to !== meeting.to)
    const quiet =
      !above &&
      !movesSlot &&
      affectsNobody(judgement.touches(inHand)) &&
      !judgement.findings(inHand).some(blocksPublishing)
    const { from, to, roomId } = spot
    if (quiet) void save(meeting, spot, false, meeting.revision)
    else if (from === null || to === null) open({ what: "shelve", meetingId: meeting.id })
    else open({ what: "move", placement: { meetingId: meeting.id, roomId, from, to, alone } })
  }
  const acts: HandActs = {
    pick: (id) => {
      const meeting = editable ? find(id) : undefined
      return meeting && !meeting.cancelled && !meeting.closed ? meeting : null
    },
    putDown,
    ready: judgement.ready,
    make: (spot) => {
      if (editable) open({ what: "form", meetingId: null, place: spot })
    },
    visit: (iso) => scene.show(iso, "day"),
    look: (id, waiting) => (waiting && editable ? acts.ask(id) : open({ what: "panel", meetingId: id })),
    ask: (id) => {
      const meeting = find(id)
      if (meeting) open({ what: "move", placement: defaultPlacement(meeting, today.from, plan.zone) })
    },
    undo: () => latest.current.steps.history.undo(),
    redo: () => latest.current.steps.history.redo(),
    say: (key, title) => say(t(key, { title })),
  }
  const roomIds = scene.venues.flatMap((venue) => venue.rooms.map((room) => room.id))
  const current = {
    acts,
    find,
    steps,
    putDown,
    ground: { roomIds, days, today, zone: plan.zone, isEditable: editable },
  }
  const latest = useRef(current)
  latest.current = current
  const place = useCallback<Scene["place"]>(({ meetingId, alone, ...spot }, seen) => {
    const found = latest.current.find(meetingId)
    if (!found) return
    const meeting = { ...found, revision: seen ?? found.revision }
    latest.current.putDown({ meeting, grip: "move", by: "keys", spot }, alone)
  }, [])

  const root = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!root.current) return
    const ground = () => latest.current.ground
    const now = () => latest.current.acts
    const letGo = [attachPointer(root.current, hand, ground, now), attachKeys(root.current, hand, ground, now)]
    return () => {
      for (const release of letGo) release()
    }
  }, [hand])
  return { root, place, save }
}
export type DeskActs = ReturnType<typeof useDeskActs>
