import { writeAudit } from "@/lib/core/audit/store"
import { writePersons } from "@/lib/core/people/store/write-import"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type PeopleFile, plannedPeople } from "../queries/import-people"
import type { MembersImported } from "./import-members"
import { writeOfficePhones } from "./office-phones"
import { inDirectory } from "./open"
import { keepInDirectory } from "./people"

/**
 * Imports what the preview showed into the directory, where its people stay without a body. Refusals: those of `plannedPeople`,
 * import_changed_meanwhile, nothing_to_import.
 */
export const importPeople = (actor: Actor, input: PeopleFile & { digest: string }) =>
  inDirectory<Outcome<MembersImported>>(actor, async (tx) => {
    // Two imports of one file would each find its people new.
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('phone list'))`
    const planned = await plannedPeople(tx, actor, input)
    if (!planned.ok) return planned
    const { plan, digest, newPhones } = planned.value
    if (digest !== input.digest) return refuse({ code: "import_changed_meanwhile" })
    const counted = (status: string): number => plan.rows.filter((row) => row.status === status).length
    const done = {
      created: counted("create"),
      updated: counted("update"),
      unchanged: plan.unchanged,
      errors: plan.errors,
    }
    if (done.created + done.updated === 0) return refuse({ code: "nothing_to_import" })
    const people = await writePersons(tx, actor, "", plan.create)
    await writeOfficePhones(tx, actor, people, newPhones)
    await keepInDirectory(
      tx,
      actor,
      people.flatMap(({ personId, values, kept }) => (kept ? [] : { personId, name: values.name })),
    )
    const subject = { kind: "office", id: "office", title: input.file.name }
    await writeAudit(tx, actor, {
      action: "directory.people_import",
      subject,
      after: { ...done, file: input.file.name },
    })
    return accept(done)
  })
