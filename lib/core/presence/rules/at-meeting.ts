import type { Bar, DecisionState, GivenAnswer } from "../schema"
import { isAway, receiptStateOf, type Standing } from "./answer"
import type { ApprovalWords } from "./approval"
import { type Occasion, type PresenceScope, partOf, scopeCovers } from "./scope"

/** What holds of somebody's coming to the event or a part of it. */
export type Said = {
  readonly participationId: string
  readonly scope: PresenceScope
  readonly answer: GivenAnswer
  readonly decision: DecisionState
  /** Only of what is approved, by somebody who is known or whose entry is. */
  readonly approval?: ApprovalWords
  readonly saidAt: Date
  /** Only of what was approved later than it was said. */
  readonly approvedAt?: Date
  readonly reason: string
  readonly substituteName: string
  readonly substitutePost: string
  /** The substitute on the event's list; null before the approval. */
  readonly substituteId: string | null
  /** It counts for the moments from `since` and before `until`. For meetings, `notAt` and `onlyAt` say the same. */
  readonly since?: Date
  readonly until?: Date
  /** No answer, but a time in which the person is not on the list or may not attend. No answer overrides it. */
  readonly exclusion?: "unlisted" | Bar
  /** The exclusion is a day of the event on which the person does not come. `notAt` are the sessions that they attend all the same. */
  readonly isOtherDay?: true
  /** The meetings that were over when it began, for which it does not count. */
  readonly notAt?: readonly string[]
  /** It has ended, and counts only for these meetings, which were over by then. */
  readonly onlyAt?: readonly string[]
  /** It is no leave, for the person may not attend. Only `presenceOfPeople` says so. */
  readonly bar?: Bar
}

/** Everything that was said, by participation id. People about whom nothing was said come. */
export type Presence = ReadonlyMap<string, readonly Said[]>

export function presenceIndex(receipts: readonly Said[]): Presence {
  const index = new Map<string, Said[]>()
  for (const receipt of receipts) {
    const known = index.get(receipt.participationId)
    if (known) known.push(receipt)
    else index.set(receipt.participationId, [receipt])
  }
  return index
}

/** What had been said and approved by this instant, or has been dated back since. */
export const presenceBy = (presence: Presence, at: Date): Presence =>
  presenceIndex(
    [...presence.values()]
      .flat()
      .filter(({ saidAt, approvedAt, since }) => (since && since < saidAt ? since : (approvedAt ?? saidAt)) <= at),
  )

/** 0 = the whole event, 1 = a span of time, 2 = one meeting. */
const narrowness = ({ scope }: Said): number => (partOf(scope) === null ? 0 : scope.meetingId === null ? 1 : 2)

/** Whether what was said is about this meeting or moment. */
export function countsAt({ scope, notAt, onlyAt, since, until }: Said, occasion: Occasion): boolean {
  if (!scopeCovers(scope, occasion)) return false
  if (occasion instanceof Date) return (!since || since <= occasion) && (until ? occasion < until : !onlyAt)
  return !notAt?.includes(occasion.meetingId) && (onlyAt?.includes(occasion.meetingId) ?? true)
}

/** Why somebody cannot be expected at all, or undefined. */
export const exclusionAt = (presence: Presence, id: string, occasion: Occasion): Said["exclusion"] =>
  presence.get(id)?.find((entry) => entry.exclusion && countsAt(entry, occasion))?.exclusion

export type Away = Said & { readonly standing: Exclude<Standing, "unanswered" | "attends" | "refused"> }

/**
 * Why somebody does not come to a meeting, or asks not to; null when they come. Somebody on leave who later says that
 * they come to a part of it comes to that part; saying that one comes to the event ends no leave from a part. An
 * approved absence goes before a requested one, then the newest counts.
 */
export function awayFrom(presence: Presence, participationId: string, meeting: Occasion): Away | null {
  if (exclusionAt(presence, participationId, meeting) === "unlisted") return null
  const receipts = presence.get(participationId)?.filter((receipt) => countsAt(receipt, meeting)) ?? []
  const attends = receipts.filter((receipt) => receipt.answer === "ATTEND")
  const absences = receipts.flatMap((receipt): Away[] => {
    const standing = receiptStateOf(receipt)
    if (standing === "unanswered" || standing === "attends" || standing === "refused") return []
    const comes = attends.some((other) => narrowness(other) > narrowness(receipt) && other.saidAt > receipt.saidAt)
    return comes ? [] : [{ ...receipt, standing }]
  })
  const decided = absences.filter((absence) => isAway(absence.standing))
  return (decided.length > 0 ? decided : absences).reduce<Away | null>(
    (newest, absence) => (newest === null || absence.saidAt > newest.saidAt ? absence : newest),
    null,
  )
}

/** The approved absences among these people, in the given order. */
export const absentOf = (ids: Iterable<string>, presence: Presence, meeting: Occasion): Away[] =>
  presence.size === 0
    ? []
    : [...new Set([...ids].filter((id) => presence.has(id)))].flatMap((id) => {
        const away = awayFrom(presence, id, meeting)
        return away && isAway(away.standing) ? [away] : []
      })

/**
 * Who really comes of those a meeting is for: without people on leave, and with substitutes in the place of those they
 * stand for. Each once, in the given order.
 */
export const whoComes = (ids: Iterable<string>, presence: Presence, meeting: Occasion): string[] =>
  withSubstitutes([...ids], presence, meeting, { keepAbsent: false })

/** Everybody on a meeting's lists: those it is for, each followed by their substitute. */
export const listedAt = (ids: Iterable<string>, presence: Presence, meeting: Occasion): string[] =>
  withSubstitutes([...ids], presence, meeting, { keepAbsent: true })

function withSubstitutes(
  ids: readonly string[],
  presence: Presence,
  meeting: Occasion,
  { keepAbsent }: { keepAbsent: boolean },
): string[] {
  const absent = new Map(absentOf(ids, presence, meeting).map((away) => [away.participationId, away.substituteId]))
  const listed = new Set<string>()
  for (const id of ids) {
    const exclusion = exclusionAt(presence, id, meeting)
    if (keepAbsent ? exclusion !== "unlisted" : !exclusion && !absent.has(id)) listed.add(id)
    const substitute = absent.get(id)
    if (substitute && !exclusionAt(presence, substitute, meeting)) listed.add(substitute)
  }
  return [...listed]
}
