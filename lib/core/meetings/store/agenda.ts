import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { writtenMeeting } from "../queries/plan"
import { rewriteCalls } from "../rules/call-text"
import { changeAgenda } from "../rules/change-agenda"
import { followAgenda, pickCall, withCalls } from "../rules/item-calls"
import type { AgendaItem, ItemCall, MeetingPlan, MeetingRefusal, SetAgenda } from "../schema"
import { rewriteHolds } from "./holds"
import { keepMeetings } from "./keep"
import { linkSessionPeople } from "./link-people"
import { expectCurrent, type OpenedMeetings, openMeetings } from "./open"
import { scopeRows } from "./write"

type NewAgenda = Omit<SetAgenda, "items"> & { items: readonly AgendaItem[] }
type Changed = Outcome<Pick<MeetingPlan, "agenda" | "scopes" | "scopeText">, MeetingRefusal>
type Written = Outcome<{ revision: number }, MeetingRefusal>

/** The audit log has no use for ids. */
const wordsOf = (items: readonly AgendaItem[]): AgendaItem[] =>
  items.map(({ title, minutes, speaker }) => ({ title, minutes, speaker }))

const writeAgenda = (
  actor: Actor,
  input: NewAgenda,
  change: (meeting: MeetingPlan, opened: OpenedMeetings) => Promise<Changed>,
): Promise<Written> =>
  ledgerTransaction(async (tx): Promise<Written> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const found = await expectCurrent(opened.value, input.meetingId, input.revision)
    if (!found.ok) return found
    const { id, title, agenda } = found.value
    const changed = await change(found.value, opened.value)
    if (!changed.ok) return changed
    const { scopes, scopeText } = changed.value
    if (!isSame(scopes, found.value.scopes)) {
      await tx.meetingScope.deleteMany({ where: { meetingId: id } })
      await tx.meetingScope.createMany({ data: scopeRows(scopes).map((item) => ({ ...item, meetingId: id })) })
    }
    await tx.agendaItem.deleteMany({ where: { meetingId: id } })
    await tx.agendaItem.createMany({
      data: changed.value.agenda.map((item, position) => ({ ...item, meetingId: id, position })),
    })
    const row = await tx.meeting.update({
      where: { id },
      data: { scopeText, revision: { increment: 1 } },
    })
    opened.value.wrote([await writtenMeeting(tx, row)])
    await linkSessionPeople(tx, actor, opened.value, [id])
    const holds = await rewriteHolds(tx, opened.value, new Set<string>())
    if (!holds.ok) return holds
    await writeAudit(tx, actor, {
      eventId: input.eventId,
      action: "meeting.agenda",
      subject: { kind: "meeting", id, title },
      before: wordsOf(agenda),
      after: wordsOf(input.items),
    })
    await keepMeetings(tx, actor, opened.value, "meeting_agenda", id)
    return accept({ revision: row.revision })
  })

/** Replaces the agenda of a meeting, in the given order. People follow their items by title. */
export const setAgenda = (actor: Actor, input: NewAgenda): Promise<Written> =>
  writeAgenda(actor, input, async (meeting, opened) =>
    changeAgenda(meeting, input.items, await opened.roster(), opened.event.zone),
  )

/** Replaces the agenda and all calls for its items. `calls`: by participation id, checked by the caller. */
export const setAgendaAndCalls = (
  actor: Actor,
  input: NewAgenda,
  calls: ReadonlyMap<string, ItemCall>,
): Promise<Written> =>
  writeAgenda(actor, input, async ({ agenda, scopes, scopeText }) =>
    accept({
      agenda: input.items,
      scopes: withCalls(
        scopes.filter((item) => !pickCall(item) || calls.has(item.participationId ?? "")),
        calls,
      ),
      scopeText: rewriteCalls(scopeText, (call) => followAgenda(call, agenda, input.items)),
    }),
  )
