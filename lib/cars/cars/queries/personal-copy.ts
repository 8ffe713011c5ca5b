import type { CopyContext, CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { fromMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { stateShown } from "../rules/rides"
import { type ServedRequest, servedRequests } from "./requests"

const linesOf = (requests: readonly ServedRequest[], { locale, stamp, joined }: CopyContext): CopyLine[] =>
  requests.map(({ at, fromName, toName, purpose, state, rides }) => {
    const t = wordsFor(locale, "cars")
    const cars = rides.map(({ vehicleName }) => vehicleName)
    return [
      t("title"),
      stamp(fromMinutes(at)),
      joined(`${fromName} → ${toName}`, purpose, t(`states.${stateShown({ state }, cars.length > 0)}`), ...cars),
    ]
  })

export const personalCopy: PersonalCopy = {
  CarRider: async (context) =>
    linesOf(await servedRequests(db(), { riders: { some: { personId: context.personId } } }), context),
  CarRequest: async (context) => {
    const { personId } = context
    return linesOf(await servedRequests(db(), { payerPersonId: personId, riders: { none: { personId } } }), context)
  },
  Driver: async ({ personId, locale, stamp, joined }) => {
    const t = wordsFor(locale, "cars")
    const trips = { include: { vehicle: true }, orderBy: { startsAt: "asc" } } as const
    const driver = await db().driver.findUnique({ where: { personId }, include: { trips } })
    if (!driver) return []
    return [
      [t("title"), t("fleet.licence"), joined(driver.licence, driver.licenceUntil)],
      ...keptColumns.parse(driver.keptColumns).map(({ heading, text }): CopyLine => [t("title"), heading, text]),
      ...driver.trips.map(
        ({ startsAt, vehicle }): CopyLine => [t("title"), stamp(startsAt), joined(t("ledger.driving"), vehicle.name)],
      ),
    ]
  },
}
