import { readFileSync } from "node:fs"
import { asOwner } from "@/tests/support/database"

/** Runs the part of a migration that begins with the comment `from`, on today's tables. Two blank lines separate the parts. */
export async function runMigrationPart(name: string, from: string): Promise<void> {
  const sql = readFileSync(`prisma/migrations/${name}/migration.sql`, "utf8").replaceAll("\r\n", "\n")
  const part = sql.split("\n\n\n").find((text) => text.startsWith(from))
  if (!part) throw new Error(`No part of ${name} begins with ${from}`)
  await asOwner(part)
}
