import { db, type Tx } from "./db"
import { perRequest } from "./per-request"

/**
 * A read that the parts of one page share: it is made once for each request that renders a page. In a transaction, and wherever no
 * page is rendered, it is made every time. The result must not be changed.
 */
export function readOncePerPage<T, Keys extends string[] = []>(
  read: (tx: Tx, ...keys: Keys) => PromiseLike<T>,
): (tx: Tx, ...keys: Keys) => Promise<T> {
  const forPage = perRequest(async (...keys: Keys) => read(db(), ...keys))
  return async (tx, ...keys) => (tx === db() ? forPage(...keys) : read(tx, ...keys))
}
