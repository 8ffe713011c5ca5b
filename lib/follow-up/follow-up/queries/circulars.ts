import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayReadFollowUp } from "../policy"
import type { Ledger } from "../rules/figures"
import type { Circular } from "../schema/views"
import { ledgerOn } from "./ledger"

/** The circulars, the latest first. Null for those who may not read them. */
export const circularsFor = async (actor: Actor): Promise<Circular[] | null> =>
  mayReadFollowUp(actor) ? db().followUpCircular.findMany({ orderBy: { month: "desc" } }) : null

/** A circular with the ledger of its day. Callers check permissions. */
export async function circularOf(month: string, now: Date): Promise<{ circular: Circular; ledger: Ledger } | null> {
  const circular = await db().followUpCircular.findUnique({ where: { month } })
  return circular && { circular, ledger: await ledgerOn(db(), { day: circular.day }, now) }
}

export const circularFor = async (actor: Actor, month: string, now: Date) =>
  mayReadFollowUp(actor) ? circularOf(month, now) : null
