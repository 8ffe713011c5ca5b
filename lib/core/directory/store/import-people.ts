import type { Counts } from "@/lib/core/imports/schema/preview"
import { type ConfirmInput, confirmImport } from "@/lib/core/imports/store/confirm"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { plannedPeople } from "../queries/import-people"
import { writeImportedPersons } from "./import-persons"
import { inDirectory } from "./open"
import { keepInDirectory } from "./people"

/** Imports what the preview showed into the directory, where its people stay without a body. Refuses as `plannedPeople` and `confirmImport`. */
export const importPeople = (actor: Actor, input: ConfirmInput): Promise<Outcome<Counts>> =>
  inDirectory<Outcome<Counts>>(actor, async (tx) => {
    // Two imports of one file would each find its people new.
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('phone list'))`
    const planned = await plannedPeople(tx, actor, input)
    if (!planned.ok) return planned
    return confirmImport(tx, actor, planned.value, input, async (writes) => {
      const people = (await writeImportedPersons(tx, actor, writes)).filter(({ kept }) => !kept)
      await keepInDirectory(
        tx,
        actor,
        people.map(({ personId, values }) => ({ personId, name: values.name })),
      )
    })
  })
