import type { z } from "zod"
import { mayDispatch } from "@/lib/cars/cars/policy"
import { withCars } from "@/lib/cars/cars/store/lock"
import { endStandingLinks, giveStandingLink } from "@/lib/core/directory/store/standing-links"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import type { driverLinkInput } from "../schema/driver"

/** The dispatcher makes or revokes a driver's standing link. Refuses no_such_driver. */
export const setDriverLink = (
  actor: Actor,
  { personId, wanted }: z.output<typeof driverLinkInput>,
  now: Date,
): Promise<Outcome<null>> =>
  withCars<null>(actor, mayDispatch, async (tx) => {
    const driver = await tx.driver.findUnique({ where: { personId }, select: { person: { select: { name: true } } } })
    if (!driver) return refuse({ code: "no_such_driver" })
    const link = { holder: { personId }, subject: { kind: "person", id: personId, title: driver.person.name } }
    return wanted ? giveStandingLink(tx, actor, link, now) : endStandingLinks(tx, actor, link, now)
  })
