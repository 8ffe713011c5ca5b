import { keptColumns } from "@/lib/core/imports/schema/kept"
import { account, contact, id, label, of, perhaps, personal, prose, texts } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

const belongsTo = "office"

export const carsTables = {
  CarRule: localTable(
    { id, dispatcherId: perhaps("User"), approverId: perhaps("User"), baseId: perhaps("Place") },
    { belongsTo, internal: "settings" },
  ),
  Place: localTable(
    {
      id,
      name: prose(),
      otherNames: prose(texts),
      address: prose(),
      venueId: perhaps("Venue"),
      keptColumns: personal(keptColumns),
    },
    { belongsTo, unique: [["name"], ["venueId"]], internal: "far home unlisted" },
  ),
  PlaceDistance: localTable(
    { fromId: of("Place"), toId: of("Place") },
    { belongsTo, key: ["fromId", "toId"], internal: "minutes metres" },
  ),
  Driver: localTable(
    { id, personId: of("Person"), keptColumns: personal(keptColumns) },
    { belongsTo, unique: [["personId"]], internal: "licence licenceUntil hired retired" },
  ),
  Vehicle: localTable(
    {
      id,
      name: prose(),
      plate: label(),
      driverId: perhaps("Driver"),
      note: prose(),
      keptColumns: personal(keptColumns),
    },
    {
      belongsTo,
      unique: [["name"]],
      internal:
        "kind seats licence hired onCall inspectionUntil insuranceUntil odometerKm odometerAt retired createdAt",
    },
  ),
  CarRequest: localTable(
    {
      id,
      purpose: prose(),
      fromId: of("Place"),
      toId: of("Place"),
      groupName: prose(),
      contact: contact(),
      payerPersonId: perhaps("Person"),
      payerUnitId: perhaps("Unit"),
      payerEventId: perhaps("Event"),
      meetingId: perhaps("Meeting"),
      holidayReason: prose(),
      approvedByName: account(),
      returnReason: prose(),
      askedByName: prose(),
    },
    {
      belongsTo,
      internal:
        "onwardIds shape at arrive backAt groupCount alone payerIsOpen essential wheelchair escort doorMinutes originKind originKey state selfApproved keptLeaveKeys warnedMoves askedById createdAt revision",
    },
  ),
  CarRider: localTable(
    { requestId: of("CarRequest"), personId: of("Person") },
    { belongsTo, key: ["requestId", "personId"], internal: "position" },
  ),
  Trip: localTable(
    { id, vehicleId: of("Vehicle"), driverId: perhaps("Driver") },
    { belongsTo, unique: [["year", "number"]], internal: "year number startsAt endsAt metres state revision" },
  ),
  TripStop: localTable(
    { tripId: of("Trip"), requestId: of("CarRequest"), placeId: of("Place") },
    { belongsTo, key: ["tripId", "position"], internal: "position leg kind at brokenOff" },
  ),
  StopTick: localTable(
    { tripId: of("Trip"), requestId: of("CarRequest") },
    { belongsTo, key: ["tripId", "requestId", "leg", "kind"], internal: "leg kind at inferred" },
  ),
}
