// Loaded into a web server that serves one test file after another (product.ts). On a port of its own it is asked to come to rest
// before its database is replaced, and afterwards to begin as a server does that has just been started.
import { subscribe } from "node:diagnostics_channel"
import { once } from "node:events"
import { createServer } from "node:net"
import { setTimeout as pause } from "node:timers/promises"
import { setFlagsFromString } from "node:v8"
import "../thrifty.mjs"

const port = Number(process.env.HUIWU_SWAP_PORT)
// The processes beside the server load this file too.
delete process.env.HUIWU_SWAP_PORT

// An office's server collects early to save memory. This one has memory to spare, and processor time is short.
setFlagsFromString("--heap-growing-percent=200")

const beside = new Set()
subscribe("child_process", ({ process: child }) => {
  beside.add(child)
  child.once("exit", () => beside.delete(child))
})

/** Each repeated job next runs after its whole period. */
function putOffJobs() {
  for (const timer of globalThis.huiwuRepeated.values()) timer.refresh()
}

function isAtRest() {
  const pool = globalThis.huiwuPrisma?.pool
  return !globalThis.huiwuAsideTasks && pool?.idleCount === pool?.totalCount
}

/** False when work of the last file goes on for more than three seconds. */
async function rest() {
  for (let looks = 0, calm = 0; looks < 150; looks++) {
    putOffJobs()
    calm = isAtRest() ? calm + 1 : 0
    if (calm === 5) return true
    await pause(20)
  }
  return false
}

async function begin(clock) {
  // What they keep in memory is of the last database.
  await Promise.all([...beside].map((child) => new Promise((gone) => child.once("exit", gone).kill("SIGKILL"))))
  globalThis.huiwuDatabaseSwaps = (globalThis.huiwuDatabaseSwaps ?? 0) + 1
  globalThis.huiwuOfficeProfile = undefined
  globalThis.huiwuClockShift = Date.parse(clock) - Date.now()
  putOffJobs()
  return true
}

async function answer(socket) {
  const [order, clock] = String((await once(socket, "data"))[0]).split(" ")
  socket.end(String(await (order === "rest" ? rest() : begin(clock))))
}

if (port) createServer(answer).listen(port, "127.0.0.1").unref()
