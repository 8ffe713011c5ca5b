import { z } from "zod"
import { inEventAs } from "@/lib/core/events/store/lock"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { maySendNotices } from "@/lib/core/notices/policy"
import { enterAnswerIn } from "@/lib/core/notices/store/answer"
import { scopeOfPart } from "@/lib/core/presence/rules/scope"
import type { LeavePart } from "@/lib/core/presence/schema"
import { lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import { enterAttendance, voidEntries } from "@/lib/day/attendance/store/enter"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { attendanceAt, placeIn, receipts } from "../../queries/attendance"
import { readOne } from "../../queries/collection"
import { meetings } from "../../queries/meetings"
import { pageOfRows } from "../../rules/cursor"
import {
  attendanceRow,
  type NewReceipt,
  newCheckIn,
  newDecision,
  newReceipt,
  voidCheckInInput,
} from "../../schema/attendance"
import { pageOf, paging } from "../../schema/common"
import { andThen, type Call, type Operation, operation } from "../operation"
import { resource } from "../resource"

/** Enters what somebody has said, as the answer to the newest notice that asks it of them, or else by itself. */
async function enterReceipt(
  call: Call,
  { personId, meetingId, eventId = "", day, ...fields }: NewReceipt,
): Promise<Outcome<string>> {
  const { actor, now } = call
  const meeting = meetingId ? await readOne(meetings, call, meetingId) : null
  if (meeting && !meeting.ok) return meeting
  // A small meeting is the whole of its event.
  const part: LeavePart =
    meetingId && !meeting?.value.small ? { part: "meeting", meetingId } : day ? { part: "day", day } : { part: "event" }
  return inEventAs(
    actor,
    meeting?.value.eventId ?? eventId,
    maySendNotices,
    async (tx, event): Promise<Outcome<string>> => {
      const scope = scopeOfPart(part, event)
      if (!scope) return refuse({ code: "no_such_day" })
      const place = await tx.participation.findFirst({
        where: { eventId: event.id, tasksOnly: false, personId },
        select: { id: true },
      })
      const person = place && (await lockPresence(tx, event.id, place.id))
      if (!person) return refuse({ code: "no_such_person" })
      const asking = [
        ...(part.part === "event" ? [{ asksAbout: "EVENT" as const }] : []),
        ...(meetingId ? [{ asksAbout: "MEETING" as const, meetingId }] : []),
      ]
      const copy =
        asking.length > 0 &&
        (await tx.noticeRecipient.findFirst({
          where: { participationId: person.id, notice: { wantsAnswer: true, OR: asking } },
          orderBy: { id: "desc" },
        }))
      const entered = copy
        ? await enterAnswerIn(tx, actor, copy.id, fields, now)
        : await sayPresence(tx, actor, person, { about: { ...scope, noticeId: null }, fields, seenVersion: null }, now)
      return entered.ok ? accept(entered.value.presenceId) : entered
    },
  )
}

async function checkIn(
  call: Call,
  { personId, kind, at, reason }: z.output<typeof newCheckIn>,
): Promise<Outcome<unknown>> {
  const { actor, id: meetingId, now } = call
  const meeting = await readOne(meetings, call, meetingId)
  if (!meeting.ok) return meeting
  const { eventId } = meeting.value
  const participationIds = [(await placeIn(eventId, personId)) ?? ""]
  const input = { eventId, meetingId, participationIds, kind, reason, time: "", at: Number(at ?? now) }
  return andThen(enterAttendance(actor, { ...input, way: "correction" }, now), () =>
    andThen(attendanceAt(call, meetingId, now), (rows) => {
      const row = rows.find((other) => other.personId === personId)
      return row ? accept(row) : refuse({ code: "no_such_person" })
    }),
  )
}

const receipt = resource(receipts)

export const attendanceOperations: readonly Operation[] = [
  ...receipt.reads,
  receipt.create(
    {
      summary: "Enter a receipt or a request for leave",
      description:
        "It replaces what the person said about the same before, so ATTEND takes leave back. LEAVE needs a `reason`, and " +
        "SUBSTITUTE a name and a post; both wait for a decision.",
    },
    newReceipt,
    enterReceipt,
  ),
  operation({
    name: "decideReceipt",
    method: "POST",
    path: "/receipts/{id}/decisions",
    area: "attendance",
    summary: "Approve or refuse leave or a substitute",
    body: newDecision,
    answer: receipt.answer,
    run: (call) =>
      andThen(decidePresence(call.actor, call.id, call.body, call.now), () => readOne(receipts, call, call.id)),
  }),
  operation({
    name: "listAttendance",
    method: "GET",
    path: "/meetings/{id}/attendance",
    area: "attendance",
    summary: "List who was expected at a published meeting, and who came",
    query: z.strictObject(paging.shape),
    answer: pageOf(attendanceRow),
    run: (call) =>
      andThen(attendanceAt(call, call.id, call.now), (rows) =>
        pageOfRows(rows, ({ personId }) => personId, call.query),
      ),
  }),
  operation({
    name: "createCheckIn",
    method: "POST",
    path: "/meetings/{id}/check-ins",
    area: "attendance",
    summary: "Check a person in or out at a published meeting",
    body: newCheckIn,
    answer: attendanceRow,
    creates: true,
    run: (call) => checkIn(call, call.body),
  }),
  operation({
    name: "deleteCheckIn",
    method: "DELETE",
    path: "/meetings/{id}/check-ins/{checkInId}",
    area: "attendance",
    summary: "Take a check-in back",
    query: voidCheckInInput,
    answer: null,
    run: (call) =>
      andThen(readOne(meetings, call, call.id), ({ eventId }) =>
        voidEntries(call.actor, { eventId, meetingId: call.id, nonce: call.partId, ...call.query }, call.now),
      ),
  }),
]
