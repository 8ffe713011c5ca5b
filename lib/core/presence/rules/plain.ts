import { dateOrNull } from "@/lib/kernel/interval"
import { type Presence, presenceIndex, type Said } from "./at-meeting"
import { scopeOf } from "./scope"

/** What was said of coming without the reason, as the plan takes it to the browser. Times in milliseconds since 1970. */
export type PlainSaid = Pick<
  Said,
  "participationId" | "answer" | "decision" | "substituteId" | "notAt" | "onlyAt" | "exclusion"
> & {
  readonly meetingId: string | null
  readonly from: number | null
  readonly to: number | null
  readonly saidAt: number
  readonly since?: number
  readonly until?: number
}

export const plainPresence = (presence: Presence): PlainSaid[] =>
  [...presence.values()]
    .flat()
    .map(
      ({ participationId, answer, decision, substituteId, scope, saidAt, notAt, onlyAt, since, until, exclusion }) => ({
        participationId,
        answer,
        decision,
        substituteId,
        meetingId: scope.meetingId,
        from: scope.from?.getTime() ?? null,
        to: scope.to?.getTime() ?? null,
        saidAt: saidAt.getTime(),
        ...(notAt && { notAt }),
        ...(onlyAt && { onlyAt }),
        ...(since && { since: since.getTime() }),
        ...(until && { until: until.getTime() }),
        ...(exclusion && { exclusion }),
      }),
    )

export const presenceOfPlain = (receipts: readonly PlainSaid[]): Presence =>
  presenceIndex(
    receipts.map(({ meetingId, from, to, saidAt, since, until, ...about }) => ({
      ...about,
      scope: scopeOf({ meetingId, from: dateOrNull(from), to: dateOrNull(to) }),
      saidAt: new Date(saidAt),
      ...(since !== undefined && { since: new Date(since) }),
      ...(until !== undefined && { until: new Date(until) }),
      reason: "",
      substituteName: "",
      substitutePost: "",
    })),
  )
