import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { type CarRoles, mayApproveCars, mayDispatch } from "../policy"
import { headsOf } from "../rules/rides"
import { type CarRequest, PRIVATE_ORIGIN } from "../schema/request"
import { carRuleOf } from "./rule"

/** A filter for the places that the actor sees. Homes are for the dispatcher, and unlisted places also for the approver and whoever typed them. */
export function placesShownTo(actor: Actor, roles: CarRoles): Prisma.PlaceWhereInput {
  if (mayDispatch(actor, roles)) return {}
  if (mayApproveCars(actor, roles)) return { home: false }
  return { home: false, OR: [{ unlisted: false }, { ends: { some: { askedById: actorId(actor) } } }] }
}

const VETERANS: Prisma.PersonWhereInput = { memberships: { some: { body: { roll: { isNot: null } } } } }

/** A filter for the rides of veterans, whether a round made them or somebody asked in the form. */
export const PRIVATE_REQUESTS: Prisma.CarRequestWhereInput = {
  OR: [{ originKind: PRIVATE_ORIGIN }, { riders: { some: { person: VETERANS } } }],
}

/** What one account sees of places and requests. Pages, exports, search and the API all ask this. */
export type CarReader = {
  readonly dispatches: boolean
  /** What stands in the place of the riders of a hidden request. */
  readonly hiddenRiders: string
  readonly hidesPlace: (id: string) => boolean
  /** The name of a place, or the word that stands for it. */
  readonly placeName: (id: string, name: string) => string
  readonly hidesRiders: (request: Pick<CarRequest, "originKind" | "askedById" | "riderIds">) => boolean
  readonly shown: <Request extends CarRequest>(request: Request) => Request
}

/** The caller has checked that the actor sees trips. */
export async function carReaderOf(actor: Actor, locale: Locale = officeLocale()): Promise<CarReader> {
  const rule = await carRuleOf()
  const t = wordsFor(locale, "cars")
  const dispatches = mayDispatch(actor, rule)
  const hidden = dispatches
    ? []
    : await db().place.findMany({ where: { NOT: placesShownTo(actor, rule) }, select: { id: true, home: true } })
  const words = new Map(hidden.map(({ id, home }) => [id, t(home ? "places.home" : "places.hidden")]))
  const handles = ({ askedById }: Pick<CarRequest, "askedById">): boolean => dispatches || askedById === actorId(actor)
  const veterans = dispatches ? [] : await db().person.findMany({ where: VETERANS, select: { id: true } })
  const veteranIds = new Set(veterans.map(({ id }) => id))
  const hidesRiders: CarReader["hidesRiders"] = (request) =>
    (request.originKind === PRIVATE_ORIGIN || request.riderIds.some((id) => veteranIds.has(id))) && !handles(request)
  const hiddenRiders = t("request.hiddenRiders")
  return {
    dispatches,
    hiddenRiders,
    hidesRiders,
    hidesPlace: (id) => words.has(id),
    placeName: (id, name) => words.get(id) ?? name,
    shown: (request) => {
      if (handles(request)) return request
      const needs = { wheelchair: false, escort: false, doorMinutes: 0 }
      const open = {
        ...request,
        ...needs,
        contact: "",
        payerName: mayApproveCars(actor, rule) ? request.payerName : "",
      }
      if (!hidesRiders(request)) return open
      const group = { riders: [], riderIds: [], groupName: hiddenRiders, groupCount: headsOf(request) }
      return { ...open, ...group, purpose: "", holidayReason: "", returnReason: "", payer: null, payerName: "" }
    },
  }
}
