import { writeAudit } from "@/lib/core/audit/store"
import { bodySubject } from "@/lib/core/directory/store/bodies"
import { type MembersImported, writeUpdates } from "@/lib/core/directory/store/import-members"
import { writePersons } from "@/lib/core/people/store/write-import"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { plannedRoll, type RollFile } from "../queries/import"
import { onRoll, personSubject } from "./open"
import { enrol, writeVeteran } from "./veterans"

/** Imports what the preview showed. Refusals: as `plannedRoll`, no_such_roll, import_changed_meanwhile, nothing_to_import. */
export const importRoll = (actor: Actor, input: RollFile & { digest: string }, now: Date) =>
  onRoll<MembersImported>(actor, now, async (open) => {
    const { tx, body } = open
    const planned = await plannedRoll(tx, actor, body.id, input, now)
    if (!planned.ok) return planned
    const { rows, people, writes, digest } = planned.value.plan
    if (digest !== input.digest) return refuse({ code: "import_changed_meanwhile" })
    const count = (status: string): number => rows.filter((row) => row.status === status).length
    const done = {
      created: count("create"),
      updated: count("update"),
      unchanged: count("unchanged"),
      errors: count("error"),
    }
    if (done.created + done.updated === 0) return refuse({ code: "nothing_to_import" })
    const created = await writePersons(tx, actor, "", people.create)
    const added = await enrol(
      open,
      created.map(({ personId, values }) => ({ personId, name: values.name })),
    )
    const updated = added.ok ? await writeUpdates(tx, actor, body, people) : added
    if (!updated.ok) return updated
    const madeFor = new Map(created.map(({ row, personId }) => [row, personId]))
    for (const { row, details, health, ...write } of writes) {
      const personId = write.personId ?? madeFor.get(row)
      if (!personId) throw new Error(`row ${row.row} was given no person`)
      await writeVeteran(tx, personId, details)
      if (health === "") continue
      await tx.healthRemark.create({ data: { personId, text: health } })
      await writeAudit(tx, actor, {
        action: "veterans.health_write",
        subject: personSubject({ personId, name: row.values.name }),
      })
    }
    await writeAudit(tx, actor, {
      action: "veterans.import",
      subject: bodySubject(body),
      after: { ...done, file: input.file.name },
    })
    return accept(done)
  })
