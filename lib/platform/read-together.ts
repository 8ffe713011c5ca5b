import { db, type Tx } from "./db"

type Waiting<Input, Row> = { ask: Input; resolve: (row: Row | undefined) => void; reject: (error: unknown) => void }

/**
 * Joins small reads of many requests into one statement. A read that comes alone is sent at once; those that come while it is
 * under way are sent together after it, so each still sees all that was committed before it was asked. Transactions read for
 * themselves. `read` returns at most one row for each ask, with the ask's position from 1 in `nth`.
 */
export function readTogether<Input, Row>(
  read: (tx: Tx, asks: readonly Input[]) => Promise<readonly (Row & { nth: number })[]>,
): (tx: Tx, input: Input) => Promise<Row | undefined> {
  const waiting: Waiting<Input, Row>[] = []
  let reading = false
  const send = async (batch: readonly Waiting<Input, Row>[]): Promise<void> => {
    const asks = batch.map(({ ask }) => ask)
    try {
      const rows = new Map((await read(db(), asks)).map((row) => [row.nth, row]))
      for (const [at, { resolve }] of batch.entries()) resolve(rows.get(at + 1))
    } catch (error) {
      // What one has asked must not fail the others.
      if (batch.length > 1) await Promise.all(batch.map((request) => send([request])))
      else batch[0]?.reject(error)
    }
  }
  const readAll = async (): Promise<void> => {
    reading = true
    while (waiting.length > 0) await send(waiting.splice(0))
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
