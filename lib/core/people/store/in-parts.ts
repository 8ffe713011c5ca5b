/** With twenty columns, this stays below PostgreSQL's limit of 65,535 parameters per statement. */
const ROWS_A_STATEMENT = 1000

/** Splits rows into parts that fit into one statement. */
export function inParts<T>(rows: readonly T[]): T[][] {
  const parts: T[][] = []
  for (let from = 0; from < rows.length; from += ROWS_A_STATEMENT) parts.push(rows.slice(from, from + ROWS_A_STATEMENT))
  return parts
}
