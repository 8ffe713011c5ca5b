import type { Actor, UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { reportProblem } from "@/lib/session/problems/store/report"
import { loadShifts } from "@/lib/session/shifts/queries/rota"
import { hasHolder, shiftStamp } from "@/lib/session/shifts/rules/conflicts"
import { saveRotaShiftInput } from "@/lib/session/shifts/schema"
import { addHolder } from "@/lib/session/shifts/store/holders"
import { saveShift, sendRota } from "@/lib/session/shifts/store/shifts"
import { confirmShifts } from "@/lib/session/shifts/store/sign-up"
import { deliverMails } from "../mailbox"
import { must } from "../must"

type Helper = { readonly id: string; readonly name: string }

export type DemoShift = {
  readonly post: string
  readonly place?: string
  readonly instructions: string
  /** Local times: "2027-11-06T08:00". */
  readonly from: string
  readonly to: string
  /** The code of the meeting that it follows. */
  readonly follows?: string
  /** Positions in the list of helpers. */
  readonly holders: readonly number[]
  readonly openPlaces?: number
  /** What its first holder reports. */
  readonly problem?: string
}

/** So many at the end of the list of helpers have not confirmed their shifts. */
const UNCONFIRMED = 3

/** Plans and sends a rota, and lets its helpers answer. */
export async function planDemoRota(
  organiser: UserActor,
  { eventId, helpers, shifts }: { eventId: string; helpers: readonly Helper[]; shifts: readonly DemoShift[] },
  now: Date,
): Promise<void> {
  const asHelper = ({ id, name }: Helper): Actor => ({ kind: "delegate", participationId: id, eventId, name })
  const problems: { reporter: Helper; shiftId: string; text: string }[] = []
  for (const { follows, holders, openPlaces = 0, problem, ...form } of shifts) {
    const meeting = follows ? await db().meeting.findFirstOrThrow({ where: { eventId, code: follows } }) : null
    const input = { ...form, eventId, meetingId: meeting?.id, needed: holders.length + openPlaces }
    const [shiftId = ""] = must(form.post, await saveShift(organiser, saveRotaShiftInput.parse(input), now)).ids
    const people = holders.map((position) => must("helper", helpers[position]))
    for (const { id: personId, name } of people)
      must(name, await addHolder(organiser, { eventId, shiftId, personId, fromShiftId: null }, now))
    if (problem) problems.push({ reporter: must("reporter", people[0]), shiftId, text: problem })
  }
  must("rota", await sendRota(organiser, { eventId }, now))
  await deliverMails()

  const sent = await loadShifts(eventId)
  for (const helper of helpers.slice(0, -UNCONFIRMED)) {
    const seen = shiftStamp(sent.shifts.filter((shift) => hasHolder(shift, helper.id)))
    must(helper.name, await confirmShifts(asHelper(helper), { eventId, shiftId: null, seen }, now))
  }
  for (const { reporter, ...problem } of problems)
    must("problem", await reportProblem(asHelper(reporter), { eventId, ...problem }, now))
  await deliverMails()
}
