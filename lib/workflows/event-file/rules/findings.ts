import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { eventSettings } from "@/lib/core/events/schema"
import { coverAmong, inForce } from "@/lib/core/findings/rules/cover"
import { findAll } from "@/lib/core/findings/rules/find"
import { officeSettings } from "@/lib/core/office/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { chosenFor } from "@/lib/kernel/severity"
import { dated } from "@/lib/kernel/tables/rows"
import {
  checksInUse,
  type EventSnapshot,
  FACTS,
  type Given,
  snapshotBegun,
} from "@/lib/workflows/readiness/rules/registry"
import type { EventFile } from "../schema/file"
import { signedFromFile } from "./signed"

/** What the checks need beyond the file. */
type Surroundings = Pick<Given, "documentWords" | "coverage"> & { readonly now: Date }

/** What the checks read, from a file that `parseEventFile` has accepted: the same as on an installation with only this event. */
function snapshotOfFile({ tables, office }: EventFile, around: Surroundings): EventSnapshot {
  const [row] = tables.Event
  if (!row) throw new Error("an event file has one event")
  const event = { ...row, settings: eventSettings.parse(row.settings) }
  const snapshot = snapshotBegun({ ...around, event, office: officeSettings.parse(office), now: toMinutes(around.now) })
  for (const facts of FACTS) Object.assign(snapshot, facts.of(tables, snapshot))
  return snapshot
}

/** All findings of the event in a file, the gravest first, with the severities and the waivers that the file holds. */
export function findingsOfFile(file: EventFile, around: Surroundings) {
  const snapshot = snapshotOfFile(file, around)
  const found = findAll(
    checksInUse([], assemblyOf(snapshot.event)),
    snapshot,
    chosenFor(file.office, snapshot.event.settings),
  )
  const waivers = file.tables.Waiver.length > 0 ? signedFromFile(file.tables, found).Waiver : []
  const waiverOf = coverAmong(waivers.filter((waiver) => inForce(dated(waiver, "until"), around.now)))
  return { snapshot, findings: found.map((finding) => ({ ...finding, waived: waiverOf(finding) !== undefined })) }
}
