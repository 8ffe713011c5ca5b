import { mayDispatch, maySeeTrips } from "@/lib/cars/cars/policy"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { mayKeepAccounts } from "../policy"
import { mileagesOf } from "./readings"

/** What the actor may do with the register and the accounts, and the office's day. */
export type CarAccountAccess = {
  readonly mayRecord: boolean
  readonly mayKeep: boolean
  readonly zone: Zone
  readonly today: string
  readonly officeName: string
}

/** Null for those who do not see the trips. */
export async function carAccountAccessOf(actor: Actor, now: Date): Promise<CarAccountAccess | null> {
  if (!maySeeTrips(actor)) return null
  const [rule, { zone, name }] = await Promise.all([carRuleOf(), officeSettingsOf()])
  const mayRecord = mayDispatch(actor, rule)
  return { mayRecord, mayKeep: mayKeepAccounts(actor, rule), zone, today: dayOf(now, zone), officeName: name }
}

/** The present mileage of each vehicle, for those who see the trips. */
export const mileagesFor = async (actor: Actor): Promise<ReadonlyMap<string, number | null>> =>
  maySeeTrips(actor) ? mileagesOf(db()) : new Map()
