import { asOwner } from "@/tests/support/database"

/** The tables in which a text stands, wherever in a row it may be. */
export async function tablesWith(text: string): Promise<string[]> {
  const tables = await asOwner("SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public' ORDER BY 1")
  const found = await asOwner(
    tables
      .map(
        ({ name }) =>
          `(SELECT '${name}' AS name FROM "${name}" row WHERE position('${text}' IN row::text) > 0 LIMIT 1)`,
      )
      .join(" UNION ALL "),
  )
  return found.map(({ name }) => String(name)).sort()
}
