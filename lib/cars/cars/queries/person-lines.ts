import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { inMinutes } from "@/lib/platform/sql-minutes"

import { PRIVATE_ORIGIN } from "../schema/request"

/** Stands for the place of a veteran, which is a whole street or district. The messages word it. */
const OWN_DOOR = "ownDoor"

const found = z.array(
  z.object({
    key: z.enum(["ride", "drive", "waiting", "unserved", "returned"]),
    at: z.number(),
    from: z.string(),
    to: z.string(),
    vehicle: z.string(),
    note: z.string(),
  }),
)

/** A ride stands above all else from so many minutes before it. */
const SOON = 30

/** SQL: the name of the first place at which `trip` makes a stop of this kind. */
const firstPlace = (kind: "PICK_UP" | "DROP_OFF"): Prisma.Sql => Prisma.sql`coalesce((
  SELECT there.name FROM "TripStop" halt JOIN "Place" there ON there.id = halt."placeId"
  WHERE halt."tripId" = trip.id AND halt.kind = ${Prisma.raw(`'${kind}'`)} ORDER BY halt.at LIMIT 1), '')`

/** The person's next rides, their requests without a car, and the trips that they drive. */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  SELECT 'ride' AS key, ${inMinutes(Prisma.sql`pick.at`)} AS at,
      CASE WHEN request."originKind" = ${PRIVATE_ORIGIN} AND start.id = request."fromId" AND (request.shape <> 'ONE_WAY' OR request.arrive)
        THEN ${OWN_DOOR} ELSE start.name END AS "from", goal.name AS "to",
      trim(concat_ws(' ', vehicle.name, nullif(vehicle.plate, upper(vehicle.name)))) AS vehicle, coalesce(trim(driving.name || ' ' || driving.phone), '') AS note
    FROM "CarRider" rider JOIN "TripStop" pick ON pick."requestId" = rider."requestId" AND pick.kind = 'PICK_UP'
      JOIN "TripStop" arrival ON (arrival."tripId", arrival."requestId", arrival.leg, arrival.kind) = (pick."tripId", pick."requestId", pick.leg, 'DROP_OFF')
      JOIN "CarRequest" request ON request.id = rider."requestId"
      JOIN "Trip" trip ON trip.id = pick."tripId" JOIN "Vehicle" vehicle ON vehicle.id = trip."vehicleId"
      JOIN "Place" start ON start.id = pick."placeId" JOIN "Place" goal ON goal.id = arrival."placeId"
      LEFT JOIN "Driver" driver ON driver.id = trip."driverId" LEFT JOIN "Person" driving ON driving.id = driver."personId"
    WHERE rider."personId" = place."personId" AND trip.state IN ('PLANNED', 'UNDER_WAY') AND arrival.at > ${now}
      AND request.state <> 'CANCELLED' AND NOT EXISTS (SELECT FROM "StopTick" tick
        WHERE (tick."tripId", tick."requestId", tick.leg, tick.kind) = (trip.id, request.id, pick.leg, 'DROP_OFF'))
  UNION ALL SELECT CASE request.state WHEN 'WAITING' THEN 'waiting' WHEN 'RETURNED' THEN 'returned' ELSE 'unserved' END,
      ${inMinutes(Prisma.sql`request.at`)}, '', goal.name, '', request."returnReason"
    FROM "CarRider" rider JOIN "CarRequest" request ON request.id = rider."requestId" JOIN "Place" goal ON goal.id = request."toId"
    WHERE rider."personId" = place."personId" AND request.state <> 'CANCELLED' AND request.at > ${now} AND NOT EXISTS (
      SELECT FROM "TripStop" pick JOIN "Trip" trip ON trip.id = pick."tripId"
      WHERE pick."requestId" = request.id AND pick.leg = 'OUT' AND NOT pick."brokenOff" AND trip.state <> 'CANCELLED')
  UNION ALL SELECT 'drive', ${inMinutes(Prisma.sql`trip."startsAt"`)}, ${firstPlace("PICK_UP")}, ${firstPlace("DROP_OFF")}, vehicle.name, ''
    FROM "Driver" driver JOIN "Trip" trip ON trip."driverId" = driver.id JOIN "Vehicle" vehicle ON vehicle.id = trip."vehicleId"
    WHERE driver."personId" = place."personId" AND trip.state IN ('PLANNED', 'UNDER_WAY') AND trip."endsAt" > ${now}
      AND EXISTS (SELECT FROM "TripStop" halt WHERE halt."tripId" = trip.id)
  ORDER BY 2, 1, 4, 5 LIMIT 12`

export const isOfPerson = true

export const lines: PersonLines["lines"] = (stored, { now }) =>
  found.parse(stored).map(
    ({ key, at, ...values }): PersonLine => ({
      at,
      section: key === "ride" || key === "drive" ? "next" : key === "returned" ? "toDo" : "day",
      urgency: at - SOON <= now ? "now" : "planned",
      sentence: { key: `personLines.${key}`, values: { ...values, when: { dayAndTime: at } } },
      brief: key === "ride" || key === "drive" ? { key: `personLines.brief.${key}`, values } : undefined,
      path: key === "drive" ? "/driver" : "/cars",
      needsStandingLink: key === "drive",
      button: "read",
    }),
  )
