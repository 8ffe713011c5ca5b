import { chmodSync, existsSync, mkdtempSync, rmSync, statfsSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { Client } from "pg"
import type { TestProject } from "vitest/node"
import { startEmbedded } from "@/lib/platform/postgres/embedded"
import { asProgram, grantToProgram } from "@/lib/platform/postgres/grants"
import { urlOf } from "@/lib/platform/postgres/place"
import { runningPid } from "@/lib/platform/postgres/server"
import { TEMPLATE } from "./clone-database"

declare module "vitest" {
  interface ProvidedContext {
    /** The maintenance database of the run's own server. */
    databaseServer: string
  }
}

/** A server that is thrown away after the run: nothing has to survive a crash of the machine, so nothing waits for the disk. */
const SETTINGS = { max_connections: "300", fsync: "off", full_page_writes: "off" }

/** Neither UTC nor the zone of the tests or their events, so a connection that keeps the server's zone reads wrong times. */
const ZONE = "America/St_Johns"

const IN_MEMORY = "/dev/shm"

/** Each clone is a thousand new files. They are made in memory where that has four gigabytes to spare. */
export function scratch(): string {
  const room = existsSync(IN_MEMORY) ? statfsSync(IN_MEMORY) : undefined
  return room && room.bavail * room.bsize > 4e9 ? IN_MEMORY : tmpdir()
}

/**
 * Starts a run's own database server with one database, which `prepare` fills; every test file gets a clone of it
 * (database.ts). Returns what stops the server and removes its data.
 */
export async function startTestServer(
  project: TestProject,
  prepare: (databaseUrl: string) => Promise<void>,
  settings: Readonly<Record<string, string>> = {},
): Promise<() => Promise<void>> {
  const data = mkdtempSync(path.join(scratch(), "huiwu-test-"))
  // The server's own user has to pass through when the tests run as root.
  chmodSync(data, 0o711)
  const server = await startEmbedded(data, { settings: { ...SETTINGS, ...settings, timezone: ZONE } })
  // An interrupted run ends without its teardown, and would leave the server and its data in memory.
  const abandon = (): void => {
    const pid = runningPid(server.place)
    if (pid) process.kill(pid, "SIGQUIT")
    rmSync(data, { recursive: true, force: true, maxRetries: 5 })
  }
  process.once("exit", abandon)
  const stop = async (): Promise<void> => {
    process.off("exit", abandon)
    await server.stop()
    rmSync(data, { recursive: true, force: true })
  }
  try {
    const admin = new Client({ connectionString: urlOf(server.place, "postgres") })
    // When the database cannot be prepared, the server is stopped below: the reason must not be covered by that.
    admin.on("error", () => undefined)
    await admin.connect()
    await admin.query(`CREATE DATABASE ${TEMPLATE} TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C'`)
    const template = urlOf(server.place, TEMPLATE)
    await prepare(template)
    await grantToProgram(template, asProgram(template))
    // Cloning needs a template nobody is connected to.
    await admin.query(`ALTER DATABASE ${TEMPLATE} WITH ALLOW_CONNECTIONS false IS_TEMPLATE true`)
    await admin.end()
  } catch (error) {
    await stop()
    throw error
  }
  project.provide("databaseServer", urlOf(server.place, "postgres"))
  return stop
}
