import type { Actor } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadFollowUp } from "../policy"
import { fittedDemands } from "../rules/demands"
import type { Ledger } from "../rules/figures"
import type { Circular } from "../schema/views"
import { ledgerOn } from "./ledger"

/** The circulars, the latest first. Null for those who may not read them. */
export const circularsFor = async (actor: Actor): Promise<Circular[] | null> =>
  mayReadFollowUp(actor) ? db().followUpCircular.findMany({ orderBy: { month: "desc" } }) : null

/** A circular with the ledger of its day. Callers check permissions. */
export async function circularOf(
  month: string,
  now: Date,
  tx: Tx = db(),
): Promise<{ circular: Circular; ledger: Ledger } | null> {
  const circular = await tx.followUpCircular.findUnique({ where: { month } })
  if (!circular) return null
  const { day, countsSuggestions, issuedAt, excusedIds } = circular
  const ledger = await ledgerOn(tx, { day, countsSuggestions, excusedIds: issuedAt ? excusedIds : undefined }, now)
  const demands = fittedDemands(circular, ledger, wordsFor(DEFAULT_LOCALE, "followUp"))
  return { circular: { ...circular, demands }, ledger }
}

export const circularFor = async (actor: Actor, month: string, now: Date) =>
  mayReadFollowUp(actor) ? circularOf(month, now) : null
