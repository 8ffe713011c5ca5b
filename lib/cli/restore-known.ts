// What a restore must remember of the installation that it replaces. It waits in a file of the data directory until the restored
// database has it, so that an interrupted restore loses none of it and cannot start without its hold.

import { existsSync } from "node:fs"
import { mkdir, readFile, rename, writeFile } from "node:fs/promises"
import path from "node:path"
import { MESSAGE_DIGEST, SAME_REMINDER_HOURS } from "@/lib/core/notices/rules/sent-before"
import { linkActorId } from "@/lib/kernel/actor"
import { readErasures } from "@/lib/platform/backup/erasures"
import { withClient } from "@/lib/platform/postgres/connection"
import { type KnownBeforeRestore, knownBeforeRestore } from "@/lib/workflows/restore/schema"
import { backupFolder } from "./backup-keep"

export const unfinishedRestore = (data: string): string => path.join(data, "restore-unfinished.json")

/** Null unless a restore is unfinished. */
export async function readUnfinishedRestore(data: string): Promise<KnownBeforeRestore | null> {
  const file = unfinishedRestore(data)
  return existsSync(file) ? knownBeforeRestore.parse(JSON.parse(await readFile(file, "utf8"))) : null
}

/** Asks a database of any release, which may also be empty, and the records of erasures in `folders`. */
export const readKnown = (
  databaseUrl: string,
  backupMadeAt: Date,
  folders: readonly string[],
): Promise<KnownBeforeRestore> =>
  withClient(databaseUrl, async (client) => {
    const from = async <Row>(table: string, sql: string, values: unknown[] = []): Promise<Row[] | null> =>
      (await client.query("SELECT WHERE to_regclass($1) IS NULL", [`"${table}"`])).rowCount
        ? null
        : (await client.query(sql, values)).rows
    const accounts = await from("User", `SELECT FROM "User" LIMIT 1`)
    const messages = await from(
      "OutboxMessage",
      `SELECT id, "sentAt", to_jsonb(message)->>'providerId' AS "providerId",
         CASE WHEN kind <> 'reminder' AND to_jsonb(message)->>'byJob' IS DISTINCT FROM 'true' THEN payload->>'pageOf' END AS "readerId"
       FROM "OutboxMessage" message WHERE "sentAt" IS NOT NULL`,
    )
    const toldByHand = await from<{ id: string }>(
      "HandMessage",
      `SELECT DISTINCT "participationId" AS id FROM "HandMessage" WHERE "createdAt" > $1 AND "toldAt" IS NOT NULL AND kind <> 'reminder'`,
      [backupMadeAt],
    )
    const answered = await from<{ id: string }>(
      "AuditEntry",
      `SELECT DISTINCT substr("actorId", length($2) + 1) AS id FROM "AuditEntry" WHERE at > $1 AND starts_with("actorId", $2)`,
      [backupMadeAt, linkActorId("")],
    )
    const digests = await from(
      "OutboxMessage",
      `SELECT ${MESSAGE_DIGEST} AS digest, "createdAt" + interval '${SAME_REMINDER_HOURS} hours' AS until
       FROM "OutboxMessage" WHERE "sentAt" IS NOT NULL AND "createdAt" >= $1`,
      [backupMadeAt],
    )
    const earlierDigests = await from("SentBeforeRestore", `SELECT digest, until FROM "SentBeforeRestore"`)
    const webhooks = await from(
      "WebhookDelivery",
      `SELECT id, "sentAt" FROM "WebhookDelivery" WHERE "sentAt" IS NOT NULL`,
    )
    const erasures =
      (await from("Erasure", `SELECT id, "byRule" FROM "Erasure"`)) ??
      // As the migration that adds the table would fill it.
      (await from(
        "AuditEntry",
        `SELECT "subjectId" AS id, "actorId" = 'system' AS "byRule" FROM "AuditEntry" WHERE action = 'person.erase'`,
      ))
    return knownBeforeRestore.parse({
      backupMadeAt,
      knowsSent: Boolean(accounts?.length),
      messages: messages ?? [],
      activeIds: [...(toldByHand ?? []), ...(answered ?? [])].map(({ id }) => id),
      webhooks: webhooks ?? [],
      digests: [...(digests ?? []), ...(earlierDigests ?? [])],
      erasures: [...(erasures ?? []), ...(await Promise.all(folders.map(readErasures))).flat()],
    })
  })

/** Writes down what is known, before the backup `file` replaces the database. An unfinished restore's knowledge is kept. */
export async function noteRestore(databaseUrl: string, data: string, file: string, backupMadeAt: Date): Promise<void> {
  const now = await readKnown(databaseUrl, backupMadeAt, [data, backupFolder(data) ?? data, path.dirname(file)])
  const earlier = await readUnfinishedRestore(data)
  const known: KnownBeforeRestore = earlier
    ? {
        backupMadeAt,
        knowsSent: earlier.knowsSent,
        messages: [...earlier.messages, ...now.messages],
        activeIds: [...earlier.activeIds, ...now.activeIds],
        webhooks: [...earlier.webhooks, ...now.webhooks],
        digests: [...earlier.digests, ...now.digests],
        erasures: [...earlier.erasures, ...now.erasures],
      }
    : now
  const note = unfinishedRestore(data)
  await mkdir(data, { recursive: true, mode: 0o711 })
  await writeFile(`${note}.part`, JSON.stringify(known), { mode: 0o600, flush: true })
  await rename(`${note}.part`, note)
}
