import { FILE_TABLES, type FileTables } from "../schema/tables"
import { rowsIn } from "./read"

const UUID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g

/**
 * The tables with new ids in the order of the old, also inside of stored plans and where they refer to nothing: no id in a
 * file can reach anything that an installation has. `known`: ids that are to become those of existing rows.
 */
export function withNewIds(tables: FileTables, known: ReadonlyMap<string, string>, makeId: () => string): FileTables {
  const text = JSON.stringify(tables)
  const own = FILE_TABLES.flatMap(([table]) =>
    rowsIn(tables, table).flatMap(({ id }) => (id as string | undefined) ?? []),
  )
  const old = [...new Set([...own, ...(text.match(UUID) ?? [])])].sort()
  const fresh = old.map(makeId).sort()
  const ids = new Map(old.map((id, at) => [id, known.get(id) ?? fresh[at] ?? id]))
  // Ids that were written by hand are replaced where they are a whole value.
  const anyId = new RegExp(`${UUID.source}|(?<=[:,[]")[\\w-]{5,64}(?="[,\\]}])`, "g")
  return JSON.parse(text.replace(anyId, (id) => ids.get(id) ?? id)) as FileTables
}
