import { MANDATE_CAUSES } from "@/lib/core/presence/rules/mandates"
import {
  account,
  choice,
  code,
  count,
  frozen,
  id,
  inEvent,
  instant,
  label,
  moment,
  named,
  of,
  once,
  perhaps,
  personal,
  prose,
  someText,
  spared,
  texts,
  whole,
} from "@/lib/kernel/tables/columns"
import { localTable, recordTable } from "@/lib/kernel/tables/table"
import { headCountFormat } from "./schema/head-count"
import { CALL_KINDS, DOOR_KINDS, DOOR_WAYS } from "./schema/register"

export const attendanceTables = {
  Register: recordTable(
    {
      meetingId: once("Meeting"),
      eventId: of("Event"),
      last: whole,
      endedAt: moment,
      startsAt: moment,
      versionNumber: count,
      title: prose(),
      kind: code(),
      memberIds: code(texts),
      erasedOnLeaveIds: code(texts),
    },
    { key: ["meetingId"] },
  ),
  RegisterEntry: recordTable(
    {
      meetingId: once("Meeting"),
      nonce: code(named),
      number: whole,
      participationId: once("Participation"),
      kind: choice([...DOOR_KINDS, ...CALL_KINDS]),
      way: choice([...DOOR_WAYS, "self", "paper", "correction", "call"]),
      voids: code(),
      at: instant,
      scannedAt: instant,
      receivedAt: instant,
      door: label(),
      byId: code(),
      byName: personal(),
      note: prose(),
    },
    {
      partOf: "Register",
      key: ["meetingId", "nonce"],
      unique: [["meetingId", "number"]],
    },
  ),
  HeadCount: recordTable(
    {
      ...inEvent,
      meetingId: once("Meeting"),
      number: whole,
      versionNumber: whole,
      lastEntry: whole,
      figures: code(frozen(headCountFormat)),
      silentDoors: label(texts),
      at: instant,
      byName: spared(account()),
    },
    { unique: [["eventId", "number"]] },
  ),
  MandateChange: recordTable({
    id,
    participationId: of("Participation"),
    cause: choice(MANDATE_CAUSES),
    at: instant,
    basis: prose(),
  }),
  PrintedBadge: recordTable(
    { participationId: of("Participation"), mark: code(named), days: code(someText) },
    {
      key: ["participationId"],
    },
  ),
  CheckInCard: localTable({ participationId: of("Participation") }, { key: ["participationId"], internal: "digest" }),
  DoorDevice: localTable(
    { ...inEvent, name: prose(), door: label(), sessionId: perhaps("Session") },
    {
      unique: [["pairingHash"], ["tokenHash"]],
      internal: "meetingIds userId pairingHash tokenHash createdAt endedAt seenAt openMeetingId showsCode",
    },
  ),
}
