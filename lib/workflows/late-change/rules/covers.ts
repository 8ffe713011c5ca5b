import type { EventState, Named } from "@/lib/core/contracts/change"
import type { KeptPassing } from "@/lib/core/contracts/kept-passings"
import { timeOfOccasion } from "@/lib/core/contracts/roles"
import { firstHolder } from "@/lib/core/meetings/rules/stand-ins"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { toMinutes } from "@/lib/kernel/interval"
import type { Worded } from "@/lib/kernel/worded"

/** A role that `standIn`, or else nobody, has while its `holder` is absent. */
export type Cover = {
  readonly id: string
  readonly eventId: string
  readonly handler: string
  readonly key: string
  readonly memo: unknown
  readonly name: Worded
  readonly holder: Named
  readonly standIn: Named | null
  readonly meetingId: string | null
  readonly at: Date | null
  readonly changeId: string | null
}

/** The handler of chairs and speakers. They are part of the plan, so their return has to be published. */
export const STAGE_ROLES = "meetings.roles"

/** Whoever chairs by their office, as a head does, does so again on their return. Nobody can keep that from them. */
export const canBeLeft = ({ handler, memo }: Cover): boolean =>
  handler !== STAGE_ROLES || !firstHolder.parse(memo).byOffice

const meetingOf = ({ meetingId }: Cover, { meetings }: EventState): EventState["meetings"][number] | undefined =>
  meetings.find(({ id }) => id === meetingId)

/** What has begun stays with whoever is doing it. */
export function hasBegun(cover: Cover, state: EventState, now: Date): boolean {
  const meeting = meetingOf(cover, state)
  if (!meeting) return cover.at !== null && cover.at <= now
  return meeting.closed || (meeting.from !== null && meeting.from <= toMinutes(now))
}

/** An undo corrects a mistake, so it also takes back what is under way. */
export function isOver(cover: Cover, state: EventState, now: Date): boolean {
  const meeting = meetingOf(cover, state)
  return meeting !== undefined && (meeting.closed || (meeting.to !== null && meeting.to <= toMinutes(now)))
}

export const isCalledOff = (cover: Cover, state: EventState): boolean => meetingOf(cover, state)?.cancelled ?? false

/** The holder will be there when the role is needed. */
export const isHolderBack = (cover: Cover, state: EventState): boolean =>
  isHere(state.presence, cover.holder.id, timeOfOccasion(meetingOf(cover, state) ?? cover.at))

/** A cover, followed by those that its stand-ins have needed for the same role in their turn. */
export function chainOf(cover: Cover, all: readonly Cover[]): Cover[] {
  const { id, handler, key, standIn } = cover
  const later = all.slice(all.findIndex((other) => other.id === id) + 1)
  const next = later.find((other) => other.handler === handler && other.key === key && other.holder.id === standIn?.id)
  return next ? [cover, ...chainOf(next, later)] : [cover]
}

export const passingOf = ({ key, name, meetingId, holder, standIn, memo }: Cover): KeptPassing => ({
  key,
  name,
  meetingId: meetingId ?? undefined,
  from: holder,
  to: standIn,
  memo,
})
