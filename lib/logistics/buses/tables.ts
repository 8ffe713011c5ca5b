import {
  cascading,
  choice,
  code,
  contact,
  count,
  flag,
  id,
  inEvent,
  instant,
  label,
  leftOut,
  named,
  of,
  perhaps,
  personal,
  prose,
  whole,
} from "@/lib/kernel/tables/columns"
import { planTable, recordTable } from "@/lib/kernel/tables/table"
import { BOARDING_MARKS, LEGS } from "./schema"

const participationId = of("Participation")
const busOrOwnWay = cascading(perhaps("Bus"))

export const busTables = {
  Bus: planTable(
    {
      ...inEvent,
      name: prose(named),
      seats: whole,
      stop: prose(),
      plate: label(),
      driverName: personal(),
      driverPhone: contact(),
      leaderId: perhaps("Participation"),
      vehicleId: leftOut(perhaps("Vehicle")),
    },
    { unique: [["eventId", "name"], ["leaderId"]], internal: "revision" },
  ),
  BusRun: planTable(
    { id, busId: of("Bus"), meetingId: of("Meeting"), before: count, after: count, minutes: whole, stop: prose() },
    { unique: [["busId", "meetingId"]] },
  ),
  BusRider: planTable({ participationId, busId: busOrOwnWay }, { key: ["participationId"] }),
  RideChoice: planTable(
    { participationId, meetingId: of("Meeting"), busId: busOrOwnWay },
    { key: ["participationId", "meetingId"] },
  ),
  Boarding: recordTable(
    { runId: of("BusRun"), leg: choice(LEGS), participationId, mark: choice(BOARDING_MARKS), at: instant },
    { key: ["runId", "leg", "participationId"], internal: "nonce" },
  ),
  Arrival: recordTable(
    {
      participationId,
      dueAt: instant,
      lateMinutes: whole,
      station: personal(),
      service: personal(),
      destination: personal(),
      along: whole,
      fetched: flag,
      receiptText: personal(),
      pickUpKey: code(),
    },
    { key: ["participationId"] },
  ),
}
