import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { groupedBy } from "@/lib/kernel/grouped"
import { sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { givenTo, type MaterialFacts } from "./schema"
import type { materialTables } from "./tables"

type Source = Rows<typeof materialTables>
const reads = {
  Material: "all",
  MaterialPerson: "all",
  MaterialVersion: "all",
  MaterialFile: ["id", "versionId", "name", "pages"],
  MaterialCopy: "all",
} as const satisfies Reads<Source>
export type MaterialRows = RowsRead<Source, typeof reads>

const byNumber = <Row extends { number: number }>(rows: readonly Row[]): Row[] =>
  sortedBy(rows, ({ number }) => [number])
const byPaper = <Row extends { materialId: string }>(rows: readonly Row[]): Map<string, Row[]> =>
  groupedBy(rows, ({ materialId }) => materialId)

/** The papers by number, each with its people, versions and copies. */
function facts(rows: MaterialRows): MaterialFacts {
  const files = new Map(rows.MaterialFile.map((file) => [file.versionId, file]))
  const people = byPaper(sortedBy(rows.MaterialPerson, ({ participationId }) => [participationId]))
  const versions = byPaper(byNumber(rows.MaterialVersion))
  const copies = byPaper(byNumber(rows.MaterialCopy))
  const idsIn = (id: string, wanted: string): string[] =>
    (people.get(id) ?? []).filter(({ role }) => role === wanted).map(({ participationId }) => participationId)
  return {
    materials: byNumber(rows.Material.filter(({ downloadable }) => !downloadable)).map((row) => ({
      ...row,
      revision: row.revision ?? 0,
      readerIds: idsIn(row.id, "reader"),
      collectorIds: idsIn(row.id, "collector"),
      versions: (versions.get(row.id) ?? []).map((version) => ({ ...version, file: files.get(version.id) ?? null })),
      copies: (copies.get(row.id) ?? []).map((copy) => ({ ...copy, holderName: givenTo.parse(copy.givenTo).name })),
    })),
  }
}

export const materialFacts = { reads, of: facts }
