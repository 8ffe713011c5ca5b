import type { MeetingStateAnswers, OpenMatter } from "@/lib/core/contracts/meeting-state"
import { accept } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { silentDoors } from "../queries/board"
import { receiptsAt } from "../queries/book"
import { readLog } from "../queries/log"
import { readRoll } from "../queries/roll"
import { isUndecided } from "../rules/reconcile"
import { linesAt, memberLines, rollLines } from "../rules/tally"
import type { Roll } from "../schema/register"

/**
 * Lets the register of a closed meeting count in people's records, with the list of those who had to attend; that of any other
 * meeting does not count. Neither does one at which nobody arrived: no door was kept, and everybody would be absent.
 */
export async function settleRegister(tx: Tx, roll: Roll): Promise<void> {
  const { meetingId, title, kind } = roll
  const lines = rollLines(roll, (await readLog(meetingId, 0, tx)).entries)
  const endedAt = roll.endedAt !== null && lines.some(({ moves }) => moves.arrived) ? new Date(roll.endedAt) : null
  const memberIds = endedAt ? memberLines(lines).map(({ person }) => person.id) : []
  await tx.register.updateMany({
    where: { meetingId },
    data: {
      endedAt,
      memberIds,
      versionNumber: endedAt && roll.version,
      startsAt: new Date(roll.startsAt),
      title,
      kind,
    },
  })
}

export const stillOpen: MeetingStateAnswers["stillOpen"] = async ({ event, meeting, now }) => {
  const input = { eventId: event.id, meetingId: meeting.id }
  const [roll, { entries }, silent] = await Promise.all([
    readRoll(input, now),
    readLog(meeting.id),
    silentDoors(input, now),
  ])
  if (!roll) return []
  const lines = rollLines(roll, entries)
  const kept = lines.some(({ moves }) => moves.arrived)
  const missing = linesAt(memberLines(lines), "missing")
  const receiptOf = await receiptsAt(event.id, roll)
  const asking = missing.flatMap(({ person }) => (isUndecided(receiptOf(person.id)) ? person.name : []))
  const count = missing.length - asking.length
  const path = `/events/${event.id}/attendance/${meeting.id}`
  const matters: OpenMatter[] = []
  if (silent.length > 0)
    matters.push({
      path: `/board/${event.id}/${meeting.id}`,
      sentence: { key: "stillOpen.silent", values: { doors: { list: silent } } },
    })
  if (kept && count > 0) matters.push({ path, sentence: { key: "stillOpen.missing", values: { count } } })
  if (kept && asking.length > 0)
    matters.push({
      path: `/events/${event.id}/notices`,
      sentence: { key: "stillOpen.undecided", values: { names: { list: asking } } },
    })
  if (!kept && roll.quorum) matters.push({ path, sentence: { key: "stillOpen.empty", values: {} } })
  return matters
}

export const onStateChange: MeetingStateAnswers["onStateChange"] = async ({
  tx,
  event,
  meeting,
  before,
  after,
  now,
}) => {
  if (before.phase !== "closed" && after.phase !== "closed") return accept(null)
  const roll = await readRoll({ eventId: event.id, meetingId: meeting.id }, now, tx)
  if (roll) await settleRegister(tx, roll)
  return accept(null)
}
