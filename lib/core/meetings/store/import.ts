import { randomUUID } from "node:crypto"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { type ConfirmInput, confirmImport } from "@/lib/core/imports/store/confirm"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { plannedSchedule, type ScheduleInput } from "../queries/import"
import { rewriteHolds } from "./holds"
import { makeRooms } from "./import-rooms"
import { keepImport, provenanceOf } from "./import-step"
import { dropUnnamedSpeakers, linkSessionPeople } from "./link-people"
import { openMeetings } from "./open"
import { takePlacesFromProgramme } from "./places"
import { writeProgramme } from "./write-programme"
import { writeSchedule } from "./write-schedule"

/**
 * Imports what the preview showed. Conflicts of rooms do not stop it: the later hold becomes contested, and the checks report it. Refuses
 * as `openMeetings`, `plannedSchedule` and `confirmImport`.
 */
export const importSchedule = (actor: Actor, input: ScheduleInput & ConfirmInput): Promise<Outcome<Counts>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Counts>> => {
    const { eventId } = input
    const opened = await openMeetings(tx, actor, eventId)
    if (!opened.ok) return opened
    const planned = await plannedSchedule(tx, actor, opened.value, input)
    if (!planned.ok) return planned
    return confirmImport(tx, actor, planned.value, input, async (writes) => {
      const before = { meetings: opened.value.meetings, provenance: await provenanceOf(tx, eventId) }
      const made = await makeRooms(tx, actor, "newRooms" in writes ? writes.newRooms : writes.unknownRooms)
      if (!made.ok) return made
      if ("newRooms" in writes) await writeSchedule(tx, eventId, writes.items, made.value)
      else await writeProgramme(tx, eventId, writes, made.value, { newId: randomUUID, now: clock.now() })
      await opened.value.wroteMany()
      const revisions = new Map(before.meetings.map(({ id, revision }) => [id, revision]))
      const written = opened.value.meetings.filter(({ id, revision }) => revisions.get(id) !== revision)
      await linkSessionPeople(
        tx,
        actor,
        opened.value,
        written.map(({ id }) => id),
      )
      await dropUnnamedSpeakers(tx, actor, opened.value)
      opened.value.allowConflicts()
      await takePlacesFromProgramme(tx, before.meetings, opened.value.meetings)
      await keepImport(tx, actor, opened.value, before, input.file.name, planned.value.preview.counts)
      return rewriteHolds(tx, opened.value, new Set())
    })
  })
