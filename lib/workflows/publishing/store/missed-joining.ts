import type { Writing } from "@/lib/core/contracts/change"
import type { HeardValue } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { recordHeard } from "@/lib/core/notices/store/heard"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { inviteByMail } from "@/lib/session/invitations/store/send"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { Change, PlanSnapshot } from "@/lib/session/itineraries/schema"
import { loadSeriesIds } from "@/lib/session/series/queries/series"
import { loadChangeMails } from "../queries/change-mails"
import { loadMissedJoining } from "../queries/missed-joining"
import { AT_RETURN_PART, withReturns } from "../rules/leave"
import { type MissedJoining, missedJoiningLines } from "../rules/missed-joining"
import { meetingKeyOf } from "../rules/plan-facts"

/** The people of one event whose leave has just ended. */
export type Returns = { readonly writing: Writing; readonly ids: readonly string[] }

/** What one person has missed at one event. `plan`: the published one. `mailKey`: the same for all that shares a mail. */
type CatchUp = {
  readonly writing: Writing
  readonly plan: PlanSnapshot
  readonly id: string
  readonly mailKey: string
  readonly missed: readonly MissedJoining[]
}

/** The version that publishes the return then does not tell the same again. */
async function recordCaughtUp(
  { tx, now }: Writing,
  id: string,
  missed: readonly MissedJoining[],
  number: number,
): Promise<void> {
  const notes = missed.map(
    ({ entry }): HeardValue => ({ part: AT_RETURN_PART, key: meetingKeyOf(entry.meetingId), value: number }),
  )
  await tx.heardFact.deleteMany({
    where: { participationId: id, part: AT_RETURN_PART, key: { in: notes.map(({ key }) => key) } },
  })
  await recordHeard(tx, "", [[id, notes]], now)
}

/** Updates the calendar invitations of one event, and returns what is left to tell. */
async function startCatchUps({ writing, ids }: Returns): Promise<CatchUp[]> {
  const { tx, event, now } = writing
  const missedBy = await loadMissedJoining(writing, ids)
  const version = missedBy.size > 0 ? await latestPublished(tx, event.id) : null
  if (!version?.number) return []
  for (const [id, missed] of missedBy) await recordCaughtUp(writing, id, missed, version.number)
  const parts = Array.from(missedBy, ([id, missed]) => [id, missed.map(({ entry }) => entry)] as const)
  await inviteByMail(tx, event, parts, now)
  const seriesId = (await loadSeriesIds(tx, [event.id])).get(event.id)
  const plan = version.snapshot
  return Array.from(missedBy, ([id, missed]) => {
    const personId = plan.people.find((person) => person.id === id)?.personId
    return { writing, plan, id, missed, mailKey: seriesId && personId ? `${seriesId} ${personId}` : id }
  })
}

const withFormerTimes = (plan: PlanSnapshot, changes: readonly Change[]): PlanSnapshot => ({
  ...plan,
  meetings: plan.meetings.map((meeting) => {
    const move = changes.find((change) => change.code === "time_changed" && change.meetingId === meeting.id)
    return move?.code === "time_changed"
      ? { ...meeting, startsAt: move.beforeStartsAt, endsAt: move.beforeEndsAt }
      : meeting
  }),
})

/** Writes one person's message. Its calendar file replaces the last one, so it has every session that they come to again. */
async function tellCatchUp({ writing, plan, id }: CatchUp, missed: readonly MissedJoining[]): Promise<void> {
  const { tx, event, now } = writing
  const presence = await presenceOf(event.id, tx)
  const returned = withReturns(plan, id, (occasion) => isHere(presence, id, occasion))
  const mailOf = await loadChangeMails({ ...writing, plan: returned }, [id])
  const changes = missed.flatMap((own) => own.changes)
  const heardPlans = [plan, withFormerTimes(returned, changes)]
  const until = Math.max(...missed.map(({ entry }) => toMinutes(new Date(entry.endsAt))))
  const words = (locale: Locale): ToldWords => {
    const t = wordsFor(locale, "changes")
    const lines = missedJoiningLines(missed, t, event.zone, locale)
    return {
      title: wordsFor(locale, "notices")("changes.personalTitle"),
      body: "",
      lines,
      whole: { until },
      short: { kind: "notice", gist: lines.join(" ") },
      mail: () => ({ ...mailOf(id, changes, [], locale, heardPlans), asksForReply: false }),
    }
  }
  await tellPeople(tx, event, { key: `change:${newId()}`, to: [id], words }, now)
}

/**
 * Nobody can join with outdated details, so those who return do not wait for the version that publishes their return. The dates of a
 * series share one message.
 */
export async function tellMissedJoining(returns: readonly Returns[]): Promise<void> {
  const catchUps: CatchUp[] = []
  for (const own of returns) catchUps.push(...(await startCatchUps(own)))
  const startOf = ({ missed }: CatchUp): string => missed[0]?.entry.startsAt ?? ""
  catchUps.sort((a, b) => startOf(a).localeCompare(startOf(b)))
  for (const own of groupedBy(catchUps, ({ mailKey }) => mailKey).values())
    await tellCatchUp(
      own[0] as CatchUp,
      own.flatMap(({ missed }) => missed),
    )
}
