import type { PrismaPg } from "@prisma/adapter-pg"
import type { SqlQueryable } from "@prisma/driver-adapter-utils"

/** Prisma's read of a relation for no parent rows: plain columns of one table, with nothing but an empty list as its condition. */
const FOR_NO_PARENTS =
  /^SELECT [\w"., :]{1,5000} FROM [\w".]{1,200} WHERE [\w".]{1,300} IN \(NULL\)(?: ORDER BY [\w"., ]{1,1000})? OFFSET \$1$/

function answerLocally<Connection extends SqlQueryable>(connection: Connection): Connection {
  const { queryRaw } = connection
  connection.queryRaw = async (query) =>
    FOR_NO_PARENTS.test(query.sql) ? { columnNames: [], columnTypes: [], rows: [] } : queryRaw.call(connection, query)
  return connection
}

/**
 * Wraps the adapter so that a relation is not read when its parent query found no rows. Prisma sends that query all the same,
 * which makes up about a sixth of a page's queries.
 */
export function skipEmptyRelations(adapter: PrismaPg): PrismaPg {
  const connect = adapter.connect.bind(adapter)
  adapter.connect = async () => {
    const connected = await connect()
    const start = connected.startTransaction.bind(connected)
    connected.startTransaction = async (level) => answerLocally(await start(level))
    return answerLocally(connected)
  }
  return adapter
}
