import type { Client } from "pg"
import { connect, withClient } from "./connection"
import { LauncherError } from "./launcher-error"

/** The role the program works with on the embedded server. It owns nothing, and may only add to the audit log. */
const PROGRAM_ROLE = "huiwu_app"
/** Advisory lock: two processes that start at once set the rights one after the other. */
const GRANTS = 4_811_004
/** Tables to which the program may add rows, and never change or delete any. */
const APPEND_ONLY = ["AuditEntry", "AuditSeal", "RegisterEntry", "HeadCount", "RunMark"]

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`

/** The user in an address need not be the role's name: Supabase's pooler wants "role.project". */
const readRole = (url: string): Promise<string> =>
  withClient(url, async (client) => String((await client.query("SELECT current_user AS role")).rows[0].role))

/** Creates the program's role on a server that has none yet. */
export async function ensureProgramRole(client: Client): Promise<void> {
  const found = await client.query("SELECT 1 FROM pg_roles WHERE rolname = $1", [PROGRAM_ROLE])
  if (found.rowCount === 0) await client.query(`CREATE ROLE ${PROGRAM_ROLE} LOGIN`)
}

/** The same database with the program's role. */
export function asProgram(ownerUrl: string): string {
  const url = new URL(ownerUrl)
  url.username = PROGRAM_ROLE
  return url.href
}

/**
 * Gives the program's role its rights on the migrated tables: to read and write all of them, but only to add to the audit log.
 * Repeated at every start, so that new tables are included. Does nothing when both addresses lead to the same role.
 */
export async function grantToProgram(ownerUrl: string, programUrl: string): Promise<void> {
  if (ownerUrl === programUrl) return
  const program = await readRole(programUrl).catch((error: Error) => {
    throw new LauncherError(
      `无法连接 DATABASE_URL 指定的数据库：${error.message}。`,
      `The database named by DATABASE_URL cannot be reached: ${error.message}.`,
    )
  })
  if (program === (await readRole(ownerUrl))) return
  const role = quoted(program)
  const kept = APPEND_ONLY.map(quoted).join(", ")
  const client = await connect(ownerUrl)
  try {
    await client.query(`
      BEGIN;
      SELECT pg_advisory_xact_lock(${GRANTS});
      REVOKE CREATE ON SCHEMA public FROM PUBLIC;
      REVOKE ALL ON SCHEMA public FROM ${role};
      GRANT USAGE ON SCHEMA public TO ${role};
      REVOKE ALL ON ALL TABLES IN SCHEMA public FROM ${role};
      GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO ${role};
      REVOKE UPDATE, DELETE ON ${kept} FROM ${role};
      -- These may name somebody who is erased.
      GRANT UPDATE (note, "byName") ON "RegisterEntry" TO ${role};
      GRANT UPDATE ("authorName") ON "RunMark" TO ${role};
      REVOKE DELETE ON "Register" FROM ${role};
      REVOKE INSERT, UPDATE, DELETE ON _prisma_migrations FROM ${role};
      GRANT USAGE, SELECT ON ALL SEQUENCES IN SCHEMA public TO ${role};
      GRANT EXECUTE ON FUNCTION audit_forget(timestamptz), audit_erase(bigint[], bytea[], text) TO ${role};
      COMMIT;`)
  } finally {
    await client.end()
  }
}
