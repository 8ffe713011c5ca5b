import type { EventState, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { standInsOf } from "@/lib/core/meetings/rules/stand-ins"
import { standInAt } from "@/lib/core/meetings/store/stand-in"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import type { Worded } from "@/lib/kernel/worded"
import { recordFormat } from "../schema/record"

const say = wordsOf("lateChange")

/** Whoever chairs by their office does so again when they are back, so their stand-in steps down. Returns what was done. */
export async function dismissStandIns(writing: Writing, state: EventState, participationId: string): Promise<Worded[]> {
  const { tx, event } = writing
  const where = { eventId: event.id, undoneAt: null, record: { path: ["subject", "id"], equals: participationId } }
  const standIns = (await tx.lateChange.findMany({ where, select: { record: true }, orderBy: { id: "desc" } }))
    .flatMap(({ record }) => recordFormat.open(record).answers)
    .flatMap(({ by, kept }) => (by === "meetings.roles" ? standInsOf(kept) : []))
  const lines: Worded[] = []
  for (const { role, meetingId, from, to, inScope, texts } of standIns) {
    const meeting = state.meetings.find(({ id }) => id === meetingId)
    if (!meeting || role !== "CHAIR" || inScope) continue
    const isChair = resolveScope(meeting.scopes, state.participants, [role]).has(participationId)
    if (!isChair || absentOf([participationId], state.presence, heldOf(meeting)).length > 0) continue
    const passing = { key: "", from: to, to: from, back: true, memo: { inScope, texts } }
    const passed = await standInAt(writing, meetingId, role, passing)
    if (passed.ok && passed.value)
      lines.push(say((t) => t("returned.chairBack", { title: meeting.title, name: to.name })))
  }
  return lines
}
