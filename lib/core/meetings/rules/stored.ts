import { z } from "zod"
import { toMinutes } from "@/lib/kernel/interval"
import { type MeetingPlan, type ScopeItem, waitsFor } from "../schema"
import { pickCall, pickItem } from "./item-calls"

/** A meeting as the database and an event file hold it, with its scopes and its agenda in their order. */
export type MeetingRow = Omit<MeetingPlan, "from" | "to" | "cancelled" | "waitsFor" | "scopes"> & {
  readonly startsAt: Date | null
  readonly endsAt: Date | null
  readonly cancelledAt: Date | null
  readonly waitsFor: unknown
  readonly scopes: readonly {
    role: string
    kind: string
    ref: string
    participationId: string | null
    optional: boolean
    moderator?: boolean
    optionId?: string | null
    agendaItems?: readonly number[] | null
    arrivalMinutes?: number | null
  }[]
  readonly createdAt?: unknown
  readonly imported: unknown
}

const storedWaits = z.array(waitsFor).catch([])

/** Converts a stored meeting to the form the rules use. */
export const planOfRow = ({
  startsAt,
  endsAt,
  cancelledAt,
  scopes,
  agenda,
  closed,
  createdAt: _,
  imported: _imported,
  keptColumns,
  lostSpeaker,
  ...row
}: MeetingRow): MeetingPlan => ({
  ...row,
  from: startsAt && toMinutes(startsAt),
  to: endsAt && toMinutes(endsAt),
  cancelled: cancelledAt !== null,
  ...(closed ? { closed } : {}),
  ...(keptColumns?.length ? { keptColumns } : {}),
  ...(lostSpeaker ? { lostSpeaker } : {}),
  waitsFor: storedWaits.parse(row.waitsFor),
  scopes: scopes.map(
    ({ role, kind, ref, participationId, optional, moderator, optionId, ...call }) =>
      ({
        role,
        kind,
        ref,
        participationId,
        ...(optional && { optional }),
        ...(moderator && { moderator }),
        ...(optionId && { optionId }),
        ...pickCall(call),
      }) as ScopeItem,
  ),
  agenda: agenda.map(pickItem),
})
