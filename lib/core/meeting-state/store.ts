import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import type { MeetingPhase, MeetingState } from "./schema"

type NamedMeeting = { readonly eventId: string; readonly meetingId: string; readonly title: string }

const ACTIONS: Readonly<Record<MeetingPhase, string>> = {
  notBegun: "sitting.clear",
  doorsOpen: "sitting.open_doors",
  inSession: "sitting.begin",
  closed: "sitting.close",
  reopened: "sitting.reopen",
}

const audit = (tx: Tx, actor: Actor, { eventId, meetingId: id, title }: NamedMeeting, state: MeetingState) =>
  writeAudit(tx, actor, {
    eventId,
    action: ACTIONS[state.phase],
    subject: { kind: "meeting", id, title },
    after: { time: new Date(state.since).toISOString(), reason: state.reason },
  })

/** Records a state with its audit row. Only lib/workflows/proceedings calls it, because the other nouns have to hear of the change. */
export async function writeState(tx: Tx, actor: Actor, meeting: NamedMeeting, state: MeetingState): Promise<void> {
  const { eventId, meetingId } = meeting
  const data = { ...state, since: new Date(state.since) }
  if (state.phase === "notBegun") await tx.meetingState.deleteMany({ where: { meetingId } })
  else await tx.meetingState.upsert({ where: { meetingId }, create: { eventId, meetingId, ...data }, update: data })
  await audit(tx, actor, meeting, state)
}

/** The first arrival opens the doors of a meeting that has not begun. It needs no lock, and changes no other state. */
export async function openDoors(tx: Tx, actor: Actor, meeting: NamedMeeting, now: Date): Promise<void> {
  const { eventId, meetingId } = meeting
  const { count } = await tx.meetingState.createMany({
    data: { eventId, meetingId, phase: "doorsOpen", since: now },
    skipDuplicates: true,
  })
  if (count > 0) await audit(tx, actor, meeting, { phase: "doorsOpen", since: now.getTime(), reason: "" })
}
