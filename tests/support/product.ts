import type { ChildProcess } from "node:child_process"
import { closeSync, mkdirSync, openSync, writeSync } from "node:fs"
import { connect } from "node:net"
import { text } from "node:stream/consumers"
import { expect, inject } from "vitest"
import { ready, serve, stopServing } from "@/lib/cli/serve"
import { shareClock } from "@/lib/platform/clock"
import { closeDb } from "@/lib/platform/db"
import { asProgram } from "@/lib/platform/postgres/grants"
import { cloneDatabase, TEMPLATE, type TestDatabase } from "./clone-database"
import { forgetDatabase } from "./forget-database"
import { freePort } from "./free-port"

/** The built product as one test file has it: a web server on a sample session of the file's own. */
export type Product = {
  /** Without a slash at its end. */
  readonly baseUrl: string
  readonly databaseUrl: string
}

/** A file that names a database or settings gets a web server of its own. All others of one worker share theirs, one after another. */
export type ProductWanted = {
  /** The instant at which the server begins, in place of some weeks before the session. */
  readonly clock?: string
  /** Makes the database, in place of a clone of the sample. */
  readonly database?: () => Promise<TestDatabase>
  /** Further environment variables of the server, read when the file begins. */
  readonly settings?: () => Readonly<Record<string, string>>
}

type Server = { readonly child: ChildProcess; readonly baseUrl: string }

let running: Product | undefined
let shared: (Server & { readonly swapPort: number }) | undefined

export function product(): Product {
  if (!running) throw new Error("call useBrowser() at the top of the file")
  return running
}

/** What the servers of this worker print, for whoever looks for the cause of a failure. Each file's name stands before its part. */
function openLog(): number {
  mkdirSync("test-results/servers", { recursive: true })
  const log = openSync(`test-results/servers/${process.pid}.log`, "a")
  writeSync(log, `\n── ${expect.getState().testPath}\n`)
  return log
}

async function startServer(databaseUrl: string, port: number, extra = {}): Promise<Server> {
  const output = openLog()
  const child = serve({ mode: "start", port, host: undefined, data: "", databaseUrl, output, extra })
  closeSync(output)
  if (await ready(child, { port, host: undefined })) return { child, baseUrl: `http://localhost:${port}` }
  await stopServing(child)
  throw new Error("the web server did not start; its words stand in test-results/servers")
}

/** One more web server on the same database, as behind a balancer. */
export const serveToo = async (): Promise<Server> => startServer(asProgram(product().databaseUrl), await freePort())

async function startFirstServer({ programUrl }: TestDatabase, extra = {}): Promise<Server> {
  const port = await freePort()
  process.env.HUIWU_URL = `http://localhost:${port}`
  return startServer(programUrl, port, extra)
}

/** The settings of a server that first loads this script, and collects its garbage less often than an office's. */
const preloading = (script: string): { NODE_OPTIONS: string } => ({
  NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --max-semi-space-size=64 --import ${new URL(script, import.meta.url)}`,
})

/** Gives the shared server an order (scripts/swappable-server.mjs). False when it does not follow, or is gone. */
async function obeys(order: string): Promise<boolean> {
  const socket = connect(shared?.swapPort ?? 0, "127.0.0.1")
  socket.write(order)
  return (await text(socket).catch(() => "")) === "true"
}

const sampleNamed = (name: string): Promise<TestDatabase> =>
  cloneDatabase(inject("databaseServer"), `${name}_${process.pid}`, TEMPLATE)

/**
 * The worker's server on a new clone of the sample. A server that has run for a while needs half the processor time of a new one.
 * It ends with the worker, as with a launcher.
 */
async function sharedServer(clock: string): Promise<Product> {
  if (shared && !(await obeys("rest"))) {
    await stopServing(shared.child)
    shared = undefined
  }
  const database = await sampleNamed("shared")
  if (shared) {
    closeSync(openLog())
    if (!(await obeys(`begin ${clock}`))) throw new Error("the web server did not take its new database")
  } else {
    const swapPort = await freePort()
    const extra = { HUIWU_SWAP_PORT: String(swapPort), ...preloading("./scripts/swappable-server.mjs") }
    shared = { ...(await startFirstServer(database, extra)), swapPort }
  }
  process.env.HUIWU_URL = shared.baseUrl
  return { baseUrl: shared.baseUrl, databaseUrl: database.url }
}

/** Serves the product for one test file. Returns what ends that, and puts the environment back for the worker's next file. */
export async function startProduct({ clock, database, settings }: ProductWanted = {}): Promise<() => Promise<void>> {
  const before = { ...process.env }
  const HUIWU_CLOCK = clock ?? inject("sampleSettings").HUIWU_CLOCK
  Object.assign(process.env, inject("sampleSettings"), { HUIWU_CLOCK }, settings?.())
  // Tests call stores in their own process too.
  forgetDatabase()
  const own = database || settings ? await (database?.() ?? sampleNamed("own")) : undefined
  const server = own && (await startFirstServer(own, preloading("./thrifty.mjs")))
  running = own && server ? { baseUrl: server.baseUrl, databaseUrl: own.url } : await sharedServer(HUIWU_CLOCK)
  shareClock(Date.parse(HUIWU_CLOCK) - Date.now())
  return async () => {
    running = undefined
    await closeDb()
    if (server) await stopServing(server.child)
    await own?.drop()
    for (const name of Object.keys(process.env)) if (!(name in before)) delete process.env[name]
    Object.assign(process.env, before)
  }
}
