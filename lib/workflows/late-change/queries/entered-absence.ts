import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { barsIn } from "@/lib/core/presence/queries/bars"
import { withoutBars } from "@/lib/core/presence/rules/bars"
import { type PresenceScope, scopeOfPart } from "@/lib/core/presence/rules/scope"
import type { Bar } from "@/lib/core/presence/schema"
import { meetingsOf } from "../rules/touched"
import type { WhatHappened } from "../schema"
import type { Reading } from "./happening"
import { type LeaveRequest, type NamedSubstitute, waitingRequest } from "./requests"
import { standingLeave } from "./standing-leave"

export type AbsenceInput = Extract<WhatHappened, { what: "leave" | "substitute" }>

export type EnteredAbsence = {
  readonly scope: PresenceScope
  /** The person's meetings to come that it covers. */
  readonly meetings: readonly MeetingPlan[]
  /** It is no leave: the person may not attend. */
  readonly bar: Bar | null
  /** Approved leave, or an approved substitute, that covers it already, so that none is entered. */
  readonly standingLeaveId: string | null
  /** The waiting request that it approves. */
  readonly request: LeaveRequest | null
  /** The substitute whom a request has named. */
  readonly substitute: NamedSubstitute | null
}

/** What is known already of an absence that the office enters. Null when there is no such day or request. Callers check permissions. */
export async function loadEnteredAbsence(
  { tx, event, now, state }: Reading,
  happened: Pick<AbsenceInput, "what" | "who" | "scope" | "requestId">,
): Promise<EnteredAbsence | null> {
  const { what, who, requestId } = happened
  const request = requestId ? await waitingRequest(requestId, happened, tx) : null
  const scope = requestId ? request?.scope : scopeOfPart(happened.scope, event)
  if (!scope) return null
  const meetings = meetingsOf(who, state.meetings, indexRoster(state.participants), scope, now)
  const substitute = request?.substitute ?? null
  if (what === "substitute") {
    const standingLeaveId = request && substitute?.id ? request.id : null
    return { scope, meetings, substitute, standingLeaveId, bar: null, request: standingLeaveId ? null : request }
  }
  const bar = (await barsIn(event.id, [who], tx))(who, scope, now)
  const before = { ...state, presence: withoutBars(state.presence, [who]) }
  const standingLeaveId = await standingLeave({ event, now, before, meetings, scope, participationId: who }, tx)
  return { scope, meetings, substitute, standingLeaveId, bar, request: bar ? null : request }
}
