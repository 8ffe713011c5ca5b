import { execFileSync } from "node:child_process"
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { setTimeout as pause } from "node:timers/promises"
import { Client } from "pg"
import { afterEach, beforeEach, expect, test } from "vitest"
import { accept } from "@/lib/kernel/outcome"
import { closeDb, db, inTransaction } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"
import { startEmbedded } from "@/lib/platform/postgres/embedded"
import { runningPid } from "@/lib/platform/postgres/server"
import { refuseTrouble } from "@/lib/platform/trouble"
import { killProcess } from "@/tests/support/crash"
import { expectConsole } from "@/tests/support/quiet"

let data: string
beforeEach(() => {
  data = mkdtempSync(path.join(tmpdir(), "huiwu-restarts-"))
  chmodSync(data, 0o711)
})
afterEach(async () => {
  await closeDb()
  delete process.env.DATABASE_URL
  rmSync(data, { recursive: true, force: true })
})

/** Writes one row; what came of it, as the page would be told. */
const save = async (name: string): Promise<string> => {
  const work = inTransaction(async (tx) => accept((await tx.venue.create({ data: { name } })).id))
  const outcome = await work.catch(refuseTrouble)
  return outcome.ok ? "saved" : outcome.refusal.code
}

/** A save waits ten seconds for the database; its timers may fire slightly early (milliseconds). */
const SHORTEST_WAIT = 9900

test("the database is killed twice under load: whatever was said to be saved is there, once", async () => {
  expectConsole(/transaction.again/)
  let restarts = 0
  const server = await startEmbedded(data, { onRecovered: () => restarts++ })
  const answers: { name: string; code: string; ms: number }[] = []
  const namesWith = (wanted: string) => answers.filter(({ code }) => code === wanted).map(({ name }) => name)
  const moreSaves = async () => {
    const before = namesWith("saved").length
    await expect.poll(() => namesWith("saved").length, { timeout: 120_000 }).toBeGreaterThan(before + 32)
  }
  let over = false
  const office = async (clerk: number): Promise<void> => {
    for (let count = 0; !over; count++) {
      const name = `${clerk}-${count}`
      const began = performance.now()
      const code = await save(name)
      answers.push({ name, code, ms: performance.now() - began })
    }
  }
  try {
    await migrate(server.url)
    process.env.DATABASE_URL = server.url
    const offices = Array.from({ length: 8 }, (_, clerk) => office(clerk))
    await moreSaves()
    for (let round = 1; round <= 2; round++) {
      killProcess(runningPid(server.place))
      await expect.poll(() => restarts, { timeout: 180_000 }).toBe(round)
      await moreSaves()
    }
    over = true
    await Promise.all(offices)
    const stored = (await db().venue.findMany()).map(({ name }) => name)
    const unsure = namesWith("perhaps_saved")
    expect(new Set(stored).size, "twice").toBe(stored.length)
    expect(stored.filter((name) => !unsure.includes(name)).sort()).toEqual(namesWith("saved").sort())
    // On a busy disk, recovery takes longer than a save waits. That is the only valid reason for a refusal.
    const refused = answers.filter(({ code }) => code !== "saved" && code !== "perhaps_saved")
    expect(refused.filter(({ code, ms }) => code !== "database_away" || ms < SHORTEST_WAIT)).toEqual([])
  } finally {
    over = true
    await closeDb()
    await server.stop()
  }
})

test("without a free connection people wait until there is one", async () => {
  const server = await startEmbedded(data, { settings: { max_connections: "12", superuser_reserved_connections: "0" } })
  await migrate(server.url)
  process.env.DATABASE_URL = server.url
  const others: Client[] = []
  for (let full = false; !full; ) {
    const other = new Client({ connectionString: server.url })
    other.on("error", () => undefined)
    full = await other.connect().then(
      () => others.push(other) === 0,
      () => true,
    )
  }
  const saving = save("礼堂")
  await pause(500)
  await Promise.all(others.map((other) => other.end()))
  expect(await saving).toBe("saved")
  await closeDb()
  await server.stop()
})

const mayMount = ((): boolean => {
  const probe = mkdtempSync(path.join(tmpdir(), "huiwu-mount-"))
  try {
    execFileSync("mount", ["-t", "tmpfs", "-o", "size=1m", "tmpfs", probe], { stdio: "ignore" })
    execFileSync("umount", [probe])
    return true
  } catch {
    return false
  } finally {
    rmSync(probe, { recursive: true })
  }
})()

test.runIf(mayMount)(
  "on a full disk the words say so, nothing is half saved, and saving works once there is space [needs a mount]",
  async () => {
    const disk = path.join(data, "disk")
    mkdirSync(disk)
    execFileSync("mount", ["-t", "tmpfs", "-o", "size=160m,mode=0711", "tmpfs", disk])
    try {
      const server = await startEmbedded(path.join(disk, "data"), {
        settings: { max_wal_size: "32MB", min_wal_size: "32MB" },
      })
      await migrate(server.url)
      process.env.DATABASE_URL = server.url
      const ballast = path.join(disk, "ballast")
      for (let mb = 1; mb < 160; mb++) {
        try {
          writeFileSync(`${ballast}${mb}`, Buffer.alloc(2 ** 20))
        } catch {
          break
        }
      }
      const long = "长".repeat(300_000)
      const words: string[] = []
      for (let count = 0; count < 40 && !words.includes("disk_full"); count++) words.push(await save(`${count}${long}`))
      expect(words.at(-1)).toBe("disk_full")
      execFileSync("sh", ["-c", `rm ${ballast}*`])
      expect(await save("礼堂")).toBe("saved")
      expect(await db().venue.count()).toBe(words.filter((word) => word === "saved").length + 1)
      await closeDb()
      await server.stop()
    } finally {
      execFileSync("umount", ["-l", disk])
    }
  },
)
