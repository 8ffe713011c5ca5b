import { resolveCall } from "@/lib/core/meetings/rules/call-text"
import { checkCall, followAgenda, mergeCalls, pickCall } from "@/lib/core/meetings/rules/item-calls"
import type { CallRefusal, ItemCall, MeetingPlan } from "@/lib/core/meetings/schema"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import { minuteOfDay, type Zone } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { agendaItems, withKnownMinutes } from "../rules/agenda"
import type { MeetingForm } from "../schema"
import type { Invitee } from "../schema/people"

/** `calls`: by the key of the invitee. `fault`: why the form cannot be saved. */
type FormCalls = { agenda: MeetingPlan["agenda"]; calls: Map<string, ItemCall>; fault: CallRefusal | null }

/** Who comes for which items of the form's agenda: what is typed, and what the meeting has stored. Callers check permissions. */
export async function loadFormCalls(
  tx: Tx,
  form: Pick<MeetingForm, "agenda" | "wholeMeeting">,
  people: readonly Invitee[],
  { meetingId, slot, zone }: { meetingId: string | undefined; slot: Interval | null; zone: Zone },
): Promise<FormCalls> {
  const known = meetingId ? await tx.agendaItem.findMany({ where: { meetingId }, orderBy: { position: "asc" } }) : []
  const rows = meetingId
    ? await tx.meetingScope.findMany({
        where: { meetingId, agendaItems: { isEmpty: false } },
        include: { participation: { select: { personId: true } } },
      })
    : []
  const items = agendaItems(
    form.agenda,
    people.map(({ name }) => name),
    known,
  )
  const agenda = items.ok ? withKnownMinutes(items.value, known) : known
  const start = slot && minuteOfDay(fromMinutes(slot.from), zone)
  const found: FormCalls = { agenda, calls: new Map(), fault: null }
  for (const { key, name, personId, calls: typed = [] } of people) {
    const keepsStored = !form.wholeMeeting?.includes(key) && typed.every(({ isAdded }) => isAdded)
    const stored = keepsStored ? pickCall(rows.find((row) => row.participation?.personId === personId)) : undefined
    let call = stored && followAgenda(stored, known, agenda)
    for (const added of typed) call = mergeCalls(call, resolveCall(added, start))
    if (call) {
      found.calls.set(key, call)
      found.fault ??= checkCall(call, name, agenda.length, slot ? slot.to - slot.from : Infinity)
    } else if (stored) {
      found.calls.set(key, stored)
      found.fault ??= { code: "call_item_removed", name }
    }
  }
  return found
}
