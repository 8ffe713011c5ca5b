import { keptColumns } from "@/lib/core/imports/schema/kept"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { DAY } from "@/lib/kernel/day-minutes"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { mayDispatch, maySeeTrips, maySetCarRule } from "../policy"
import { MOST_DAYS_AHEAD } from "../schema/request"
import { OUTAGE } from "../schema/trip"
import { fleetShown } from "./fleet"
import { holdsIn } from "./plan"
import { placesShownTo } from "./reader"
import { carRuleOf } from "./rule"

/** The page of vehicles and drivers. Null for those who see no trips. Phones and kept columns are for the dispatcher alone. */
export async function fleetPageData(actor: Actor, now: Date) {
  if (!maySeeTrips(actor)) return null
  const mayEdit = mayDispatch(actor, await carRuleOf())
  const { zone } = await officeSettingsOf()
  const fleet = await fleetShown(mayEdit)
  const holds = await holdsIn(db(), [{ from: toMinutes(now), to: toMinutes(now) + MOST_DAYS_AHEAD * DAY }])
  return {
    ...fleet,
    mayEdit,
    zone,
    today: dayOf(now, zone),
    phones: new Map(mayEdit ? fleet.drivers.map(({ personId, phone }) => [personId, phone]) : []),
    outages: holds.filter(({ cause, causeId }) => cause === OUTAGE && causeId !== ""),
  }
}

const byName = new Intl.Collator("zh-CN", { numeric: true })

/** The page of places and of the office's rule. Null for those who see no trips. */
export async function placesPageData(actor: Actor) {
  if (!maySeeTrips(actor)) return null
  const rule = await carRuleOf()
  const mayEdit = mayDispatch(actor, rule)
  const shown = placesShownTo(actor, rule)
  const places = (await db().place.findMany({ where: shown })).map((place) => ({
    ...place,
    keptColumns: mayEdit ? keptColumns.parse(place.keptColumns) : [],
  }))
  const rankOf = ({ id, home, unlisted }: (typeof places)[number]): number =>
    id === rule.baseId ? 0 : unlisted ? 3 : home ? 2 : 1
  const users = await db().user.findMany({
    select: { id: true, displayName: true, role: true, disabledAt: true },
    orderBy: { createdAt: "asc" },
  })
  const maySetRule = maySetCarRule(actor)
  return {
    rule,
    mayEdit,
    maySetRule,
    places: places.sort((a, b) => rankOf(a) - rankOf(b) || byName.compare(a.name, b.name)),
    distances: await db().placeDistance.findMany({
      where: { from: shown, to: shown },
      orderBy: [{ fromId: "asc" }, { toId: "asc" }],
    }),
    venues: await db().venue.findMany({ select: { id: true, name: true }, orderBy: { position: "asc" } }),
    accounts: users
      .map(({ id, displayName: name, role, disabledAt }) => ({ kind: "user" as const, id, name, role, disabledAt }))
      .filter(
        (user) =>
          [rule.dispatcherId, rule.approverId].includes(user.id) ||
          (maySetRule && maySeeTrips(user) && !user.disabledAt),
      )
      .map(({ id, name }) => ({ id, name })),
  }
}
