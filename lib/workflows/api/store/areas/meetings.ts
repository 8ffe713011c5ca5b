import { z } from "zod"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { UserActor } from "@/lib/kernel/actor"
import { editJoinDetails, pickJoinDetails } from "@/lib/kernel/joining/details"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { readInput } from "@/lib/platform/input"
import { type SmallMeeting, smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting, usuallyAssignsSeats } from "@/lib/workflows/small-meetings/queries/start"
import { correctInput, holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { readOne } from "../../queries/collection"
import { events, meetings, participantsOf, seatsOf } from "../../queries/meetings"
import { formTimes } from "../../rules/times"
import { pageOf, paging } from "../../schema/common"
import { meetingChange, newMeeting, noticeResult, participantRow, seatPage } from "../../schema/meetings"
import { andThen, type Operation, operation } from "../operation"
import { resource } from "../resource"

/** The people of the form. */
const whoOf = (attending: readonly string[], observers: readonly string[]) => ({
  personIds: [...new Set([...attending, ...observers])],
  parts: Object.fromEntries([...attending.map((id) => [id, "DEPUTY"]), ...observers.map((id) => [id, "OBSERVER"])]),
})

const CHAIR_ABSENT = refuse({ code: "bad_input", fields: ["chairId"] })

/** For a meeting that the actor sees. */
async function small(actor: UserActor, id: string): Promise<Outcome<SmallMeeting>> {
  const found = await smallMeetingFor(actor, id)
  return found ? accept(found) : refuse({ code: "not_small_meeting" })
}

async function correct(
  actor: UserActor,
  found: SmallMeeting,
  change: z.output<typeof meetingChange>,
  now: Date,
): Promise<Outcome<unknown>> {
  const form = await formOfMeeting(actor, found)
  const { id: meetingId, revision, startsAt, endsAt } = found.meeting
  const from = change.startsAt ?? startsAt
  const to = change.endsAt ?? endsAt
  const named = [...(change.personIds ?? []), ...(change.observerIds ?? [])]
  const staying = (part: string): string[] =>
    form.personIds.filter((id) => form.parts[id] === part && !named.includes(id))
  const who =
    change.personIds || change.observerIds
      ? whoOf(change.personIds ?? staying("DEPUTY"), change.observerIds ?? staying("OBSERVER"))
      : form
  if (change.chairId && !who.personIds.includes(change.chairId)) return CHAIR_ABSENT
  const input = readInput(correctInput, {
    ...form,
    revision,
    ...change,
    ...editJoinDetails(pickJoinDetails(form), change),
    ...(from && to ? formTimes(from, to, found.event.zone) : {}),
    roomId: change.roomId === undefined ? form.roomId : (change.roomId ?? ""),
    assignsSeats: change.assignsSeats ?? (form.roomId === "" ? usuallyAssignsSeats() : form.assignsSeats),
    meetingId,
    personIds: who.personIds,
    parts: who.parts,
    without: [...form.without, ...form.personIds].filter((id) => !who.personIds.includes(id)),
    chair: change.chairId ?? form.chair,
    agenda: change.agenda?.join("\n") ?? form.agenda,
  })
  return input.ok ? correctMeeting(actor, input.value, now) : input
}

const meeting = resource(meetings)
const pagingOnly = z.strictObject(paging.shape)

export const meetingOperations: readonly Operation[] = [
  ...resource(events).reads,
  operation({
    name: "listParticipants",
    method: "GET",
    path: "/events/{id}/participants",
    area: "meetings",
    summary: "List the people of an event",
    query: pagingOnly,
    answer: pageOf(participantRow),
    run: (call) => participantsOf(call, call.id, call.query),
  }),
  ...meeting.reads,
  meeting.create(
    {
      summary: "Hold a small meeting",
      description:
        "Takes the room if it has one, seats the people there if `assignsSeats`, and makes the key tasks. Nobody is told, and there are no seats or attendance to read, " +
        "until `POST /meetings/{id}/notices`.",
    },
    newMeeting,
    async ({ actor, now }, { startsAt, endsAt, personIds = [], observerIds = [], chairId, agenda = [], ...fields }) => {
      const who = whoOf(personIds, observerIds)
      if (chairId && !fields.bodyId && !who.personIds.includes(chairId)) return CHAIR_ABSENT
      const times = formTimes(startsAt, endsAt, (await officeSettingsOf()).zone)
      const input = readInput(holdInput, {
        ...fields,
        roomId: fields.roomId ?? "",
        assignsSeats: fields.assignsSeats ?? usuallyAssignsSeats(),
        ...times,
        ...who,
        asListed: !fields.bodyId,
        chair: chairId,
        agenda: agenda.join("\n"),
      })
      const made = input.ok ? await holdMeeting(actor, input.value, now) : input
      return made.ok ? accept(made.value.meetingId) : made
    },
  ),
  meeting.update(
    { summary: "Change or move a small meeting", description: "Those who have had its notice are told." },
    meetingChange,
    ({ actor, id, now }, change) => andThen(small(actor, id), (found) => correct(actor, found, change, now)),
  ),
  meeting.remove(
    "cancel",
    {
      summary: "Call a small meeting off",
      description: "It stays as a record. Those who have had its notice are told.",
    },
    ({ actor, id, now }, { revision }) =>
      andThen(small(actor, id), () => callOffMeeting(actor, { meetingId: id, revision }, now)),
  ),
  operation({
    name: "sendNotice",
    method: "POST",
    path: "/meetings/{id}/notices",
    area: "meetings",
    summary: "Publish a small meeting and send its notice",
    description: "Where the office wants a second person to check notices, it goes to them first.",
    answer: noticeResult,
    run: async (call) => {
      const seen = await readOne(meetings, call, call.id)
      if (!seen.ok) return seen
      if (!seen.value.small) return refuse({ code: "not_small_meeting" })
      const sent = await sendMeetingNotice(call.actor, { meetingId: call.id }, call.now)
      return sent.ok ? accept({ people: sent.value.people, checkerName: sent.value.checkerName || null }) : sent
    },
  }),
  operation({
    name: "listSeats",
    method: "GET",
    path: "/meetings/{id}/seats",
    area: "meetings",
    summary: "List the published seats of a meeting",
    query: pagingOnly,
    answer: seatPage,
    run: (call) => seatsOf(call, call.id, call.query),
  }),
]
