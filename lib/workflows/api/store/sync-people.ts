import type { z } from "zod"
import { type SyncedPerson, syncPersons } from "@/lib/core/directory/store/sync-people"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { externalIdsOf, rowIdsOf } from "../queries/external-ids"
import type { batchResult, peopleBatch } from "../schema/directory"
import { setExternalIds } from "./external-ids"

/** Enters or changes people by the caller's own ids, all or none. Refusals: external_id_twice, and as `syncPersons`. */
export const syncPeople = (actor: UserActor, { bodyId, people }: z.output<typeof peopleBatch>) =>
  inTransaction<Outcome<z.output<typeof batchResult>>>(async (tx) => {
    const externalIds = people.map(({ externalId }) => externalId)
    const twice = externalIds.findIndex((externalId, at) => externalIds.indexOf(externalId) < at)
    if (twice >= 0)
      return refuse({ code: "external_id_twice", externalId: externalIds[twice], fields: [`people.${twice}`] })
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${`sync people ${actor.id}`}, 0))`
    const known = await rowIdsOf(actor, "Person", externalIds, tx)
    const synced = await syncPersons(tx, actor, {
      bodyId,
      rows: people.map(({ externalId, ...details }) => ({ personId: known.get(externalId), details })),
      spokenFor: async (ids) => new Set((await externalIdsOf(actor, "Person", ids, tx)).keys()),
    })
    if (!synced.ok)
      return refuse({
        ...synced.refusal,
        fields: synced.refusal.row === undefined ? undefined : [`people.${synced.refusal.row}`],
      })
    const rows = synced.value.map((person, at) => ({ ...person, externalId: String(externalIds[at]) }))
    await setExternalIds(
      tx,
      actor,
      "Person",
      rows.filter(({ externalId }) => !known.has(externalId)),
    )
    const count = (wanted: SyncedPerson["result"]): number => rows.filter(({ result }) => result === wanted).length
    return accept({
      created: count("created"),
      updated: count("updated"),
      unchanged: count("unchanged"),
      people: rows,
    })
  })
