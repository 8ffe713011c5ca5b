import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { gunzipSync, gzipSync } from "node:zlib"
import { Client } from "pg"
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest"
import { backupKey } from "@/lib/cli/backup-key"
import { loadBackup } from "@/lib/cli/backup-load"
import { tryRestore } from "@/lib/cli/backup-verify"
import { verifyBackup } from "@/lib/platform/backup/file"
import { tablesOf, writeBackup } from "@/lib/platform/backup/write"
import { knownMigrations } from "@/lib/platform/schema-version"
import { makeDatabase } from "@/tests/support/clone"
import type { TestDatabase } from "@/tests/support/clone-database"

const folder = mkdtempSync(path.join(tmpdir(), "huiwu-backup-"))
const file = path.join(folder, "a.backup")
const plain = (name: string) => ({ file: name, key: null })
const sealed = { file: path.join(folder, "sealed.backup"), key: "correct horse battery staple" }
let source: TestDatabase

async function ask<T extends object>(url: string, sql: string): Promise<T[]> {
  const client = new Client({ connectionString: url })
  await client.connect()
  try {
    return (await client.query<T>(sql)).rows
  } finally {
    await client.end()
  }
}

/** Everything a database holds, as text. */
async function contents(url: string): Promise<Record<string, string[]>> {
  const client = new Client({ connectionString: url })
  await client.connect()
  const all: Record<string, string[]> = {}
  for (const { name } of await tablesOf(client)) {
    all[name] = (await client.query<{ t: string }>(`SELECT x::text AS t FROM "${name}" x ORDER BY 1`)).rows.map(
      ({ t }) => t,
    )
  }
  await client.end()
  return all
}

const header = (bytes: Buffer) => JSON.parse(bytes.subarray(0, bytes.indexOf(10)).toString()) as Record<string, unknown>

/** The backup with something changed in its header or its body. */
function tampered(change: (header: Record<string, unknown>, body: Buffer) => Buffer): string {
  const bytes = gunzipSync(readFileSync(file))
  const head = header(bytes)
  const body = change(head, bytes.subarray(bytes.indexOf(10) + 1))
  const other = path.join(folder, `${Math.random()}.backup`)
  writeFileSync(other, gzipSync(Buffer.concat([Buffer.from(`${JSON.stringify(head)}\n`), body])))
  return other
}

beforeAll(async () => {
  source = await makeDatabase()
  await ask(
    source.url,
    `INSERT INTO "Venue" (id, name) VALUES ('v', E'礼堂\\t"一"\\n\\\\');
     INSERT INTO "Room" (id, "venueId", name, layouts, equipment) VALUES ('r', 'v', '=1+1', '[{"layout":"剧院式"}]', '{"a,b",c}');
     INSERT INTO "Event" (id, title, "shortTitle", "startsOn", "endsOn") VALUES ('e', '䶮', '', '2027-01-12', '2027-01-14');
     INSERT INTO "Meeting" (id, "eventId", title, kind, "parentId") VALUES ('b', 'e', 'B', 'X', NULL), ('a', 'e', 'A', 'X', 'b');
     INSERT INTO "AuditEntry" ("actorId", "actorName", action, "subjectKind", "subjectId", "subjectTitle")
       SELECT 'system', '', 'x', 'x', g::text, '' FROM generate_series(1, 5000) g;
     INSERT INTO "ClaimToken" ("tokenHash", "expiresAt") SELECT encode(sha256(g::text::bytea), 'hex'), now() FROM generate_series(1, 9000) g;`,
  )
  const about = { version: "1.2.3", madeAt: new Date("2027-01-01T00:00:00Z") }
  await writeBackup(source.url, file, { ...about, key: null })
  await writeBackup(source.url, sealed.file, { ...about, key: sealed.key })
})

afterAll(async () => {
  await source.drop()
  rmSync(folder, { recursive: true })
})

test("only its owner can read the file, and the header counts every table", () => {
  expect(statSync(file).mode & 0o777).toBe(0o600)
  const head = header(gunzipSync(readFileSync(file)))
  expect(head).toMatchObject({
    format: "huiwu-backup-1",
    madeAt: "2027-01-01T00:00:00.000Z",
    version: "1.2.3",
    schema: knownMigrations().at(-1),
  })
  expect(head.tables).toContainEqual(expect.objectContaining({ name: "AuditEntry", rows: 5000 }))
})

test("what comes back is what went in, and counters go on where they were", async () => {
  const target = await makeDatabase(null)
  await loadBackup(target.url, plain(file))
  expect(await contents(target.url)).toEqual(await contents(source.url))
  const next = `INSERT INTO "AuditEntry" ("actorId", "actorName", action, "subjectKind", "subjectId", "subjectTitle")
                VALUES ('', '', '', '', '', '') RETURNING id`
  expect(await ask(target.url, next)).toEqual([{ id: "5001" }])
  await expect(
    ask(target.url, `INSERT INTO "Room" (id, "venueId", name, layouts) VALUES ('x', 'none', 'x', '[]')`),
  ).rejects.toMatchObject({ code: "23503" })
  await target.drop()
})

test("nobody is signed in by a restored backup: who signed out since stays out", async () => {
  const other = path.join(folder, "signed-in.backup")
  const target = await makeDatabase()
  await ask(
    target.url,
    `INSERT INTO "User" (id, "loginName", "displayName", role, "passwordHash") VALUES ('u', 'zhou', '周', 'CLERK', '-');
     INSERT INTO "Session" (id, "userId") VALUES ('s', 'u')`,
  )
  await writeBackup(target.url, other, { version: "1", madeAt: new Date(0), key: null })
  await loadBackup(target.url, plain(other), { force: true })
  expect(await ask(target.url, `SELECT u.id, s.id AS session FROM "User" u LEFT JOIN "Session" s ON true`)).toEqual([
    { id: "u", session: null },
  ])
  await target.drop()
})

test("a backup is of one moment: a change made meanwhile is wholly in or wholly out", async () => {
  const other = path.join(folder, "meanwhile.backup")
  const writer = new Client({ connectionString: source.url })
  await writer.connect()
  await writer.query(`BEGIN; INSERT INTO "Venue" (id, name) VALUES ('late', 'late')`)
  const made = await writeBackup(source.url, other, { version: "1", madeAt: new Date(0), key: null })
  await writer.query("ROLLBACK")
  await writer.end()
  expect(made.tables.find(({ name }) => name === "Venue")?.rows).toBe(1)
})

test("a database that holds data is replaced only by force", async () => {
  const target = await makeDatabase()
  await ask(target.url, `INSERT INTO "Venue" (id, name) VALUES ('kept', 'kept')`)
  await expect(loadBackup(target.url, plain(file))).rejects.toThrow(/--force/)
  expect(await ask(target.url, `SELECT id FROM "Venue"`)).toEqual([{ id: "kept" }])
  await loadBackup(target.url, plain(file), { force: true })
  expect(await contents(target.url)).toEqual(await contents(source.url))
  await target.drop()
})

describe("a file that is not right is refused in words and writes nothing", () => {
  const cases: [string, () => string, RegExp][] = [
    ["no such file", () => path.join(folder, "none"), /There is no file/],
    [
      "something else",
      () => {
        const other = path.join(folder, "text")
        writeFileSync(other, "hello")
        return other
      },
      /damaged/,
    ],
    [
      "cut off",
      () => {
        const other = path.join(folder, "cut")
        const bytes = readFileSync(file)
        writeFileSync(other, bytes.subarray(0, bytes.length - 200))
        return other
      },
      /damaged or cut off/,
    ],
    [
      "one letter changed",
      () => tampered((_, body) => Buffer.concat([Buffer.from("x"), body.subarray(1)])),
      /checksum/,
    ],
    ["shorter than it says", () => tampered((_, body) => body.subarray(0, body.length - 1)), /cut off/],
    ["longer than it says", () => tampered((_, body) => Buffer.concat([body, Buffer.from("x")])), /after its end/],
    [
      "a newer schema",
      () =>
        tampered((head, body) => {
          head.schema = "9999_later"
          return body
        }),
      /newer program/,
    ],
    [
      "a table name that is none",
      () =>
        tampered((head, body) => {
          const [first] = head.tables as { name: string }[]
          if (first) first.name = 'x"; DROP TABLE "User'
          return body
        }),
      /not a backup/,
    ],
  ]
  test.each(cases)("%s", async (_, make, words) => {
    const target = await makeDatabase()
    await ask(target.url, `INSERT INTO "Venue" (id, name) VALUES ('kept', 'kept')`)
    await expect(loadBackup(target.url, plain(make()), { force: true })).rejects.toThrow(words)
    expect(await ask(target.url, `SELECT id FROM "Venue"`)).toEqual([{ id: "kept" }])
    await target.drop()
  })
})

describe("a sealed backup", () => {
  const PIECE = 65_536 + 16
  const START = 31

  test("comes back with its key, as it went in, and can be proved to", async () => {
    const target = await makeDatabase(null)
    await loadBackup(target.url, sealed)
    expect(await contents(target.url)).toEqual(await contents(source.url))
    await target.drop()
    const header = await tryRestore(sealed)
    expect(header.tables).toContainEqual(expect.objectContaining({ name: "AuditEntry", rows: 5000 }))
  })

  test("shows nothing of what is in it", () => {
    const bytes = readFileSync(sealed.file)
    expect(bytes.length).toBeGreaterThan(2 * PIECE)
    expect(() => gunzipSync(bytes.subarray(START))).toThrow()
    expect(bytes.includes("huiwu-backup-1")).toBe(false)
  })

  const changes: [string, (bytes: Buffer) => Buffer][] = [
    ["another salt", (bytes) => flipped(bytes, 20)],
    ["one bit changed at the start", (bytes) => flipped(bytes, START)],
    ["one bit changed at the end", (bytes) => flipped(bytes, bytes.length - 1)],
    ["cut in the middle", (bytes) => bytes.subarray(0, bytes.length >> 1)],
    ["cut between two pieces", (bytes) => bytes.subarray(0, START + PIECE)],
    ["cut to nothing", (bytes) => bytes.subarray(0, START)],
    ["longer", (bytes) => Buffer.concat([bytes, Buffer.from("x")])],
    [
      "two pieces exchanged",
      (bytes) => {
        const first = bytes.subarray(START, START + PIECE)
        const second = bytes.subarray(START + PIECE, START + 2 * PIECE)
        return Buffer.concat([bytes.subarray(0, START), second, first, bytes.subarray(START + 2 * PIECE)])
      },
    ],
    ["a piece left out", (bytes) => Buffer.concat([bytes.subarray(0, START), bytes.subarray(START + PIECE)])],
  ]
  const flipped = (bytes: Buffer, at: number): Buffer => {
    const other = Buffer.from(bytes)
    other[at] = (other[at] ?? 0) ^ 1
    return other
  }

  test.each(changes)("is refused with %s", async (_, change) => {
    const file = path.join(folder, "changed.backup")
    writeFileSync(file, change(readFileSync(sealed.file)))
    await expect(verifyBackup({ file, key: sealed.key })).rejects.toThrow(/damaged or changed/)
  })

  test("is refused with another key, and nothing can take its place that was not sealed", async () => {
    await expect(verifyBackup({ ...sealed, key: "correct horse battery stable" })).rejects.toThrow(/key is another one/)
    await expect(verifyBackup({ file, key: sealed.key })).rejects.toThrow(/not encrypted.*--plain/)
    await expect(verifyBackup(plain(sealed.file))).rejects.toThrow(/leave out --plain/)
    expect((await verifyBackup(plain(file))).version).toBe("1.2.3")
  })
})

test("the key: a file with a passphrase, or the secret of the data directory", () => {
  const data = path.join(folder, "data")
  const key = path.join(folder, "key")
  vi.stubEnv("NEXTAUTH_SECRET", undefined)
  expect(backupKey({ data, key: undefined, plain: false })).toBe(readFileSync(path.join(data, "secret"), "utf8"))
  writeFileSync(key, "a long passphrase\n")
  expect(backupKey({ data, key, plain: false })).toBe("a long passphrase")
  expect(backupKey({ data, key, plain: true })).toBeNull()
  writeFileSync(key, "short\n")
  expect(() => backupKey({ data, key, plain: false })).toThrow(/less than 12/)
  expect(() => backupKey({ data, key: `${key}s`, plain: false })).toThrow(/cannot be read/)
  vi.unstubAllEnvs()
})
