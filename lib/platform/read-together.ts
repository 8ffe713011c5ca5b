import { db, type Tx } from "./db"

type Waiting<Ask, Row> = { ask: Ask; resolve: (row: Row | undefined) => void; reject: (error: unknown) => void }

/**
 * Joins small reads of many requests into one statement. A read that comes alone is sent at once; those that come while it is
 * under way are sent together after it, so each still sees all that was committed before it was asked. Transactions read for
 * themselves. `read` returns at most one row for each ask, with the ask's position from 1 in `nth`.
 */
export function readTogether<Ask, Row>(
  read: (tx: Tx, asks: readonly Ask[]) => Promise<readonly (Row & { nth: number })[]>,
): (tx: Tx, ask: Ask) => Promise<Row | undefined> {
  const waiting: Waiting<Ask, Row>[] = []
  let reading = false
  const readAll = async (): Promise<void> => {
    reading = true
    for (let batch = waiting.splice(0); batch.length > 0; batch = waiting.splice(0)) {
      try {
        const rows = new Map(
          (
            await read(
              db(),
              batch.map(({ ask }) => ask),
            )
          ).map((row) => [row.nth, row]),
        )
        for (const [at, { resolve }] of batch.entries()) resolve(rows.get(at + 1))
      } catch (error) {
        for (const { reject } of batch) reject(error)
      }
    }
    reading = false
  }
  return async (tx, ask) => {
    if (tx !== db()) return (await read(tx, [ask]))[0]
    return new Promise((resolve, reject) => {
      waiting.push({ ask, resolve, reject })
      if (!reading) void readAll()
    })
  }
}
