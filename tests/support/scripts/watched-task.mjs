// Runs one task under the watchdog of the processes beside the server, with a limit of 300 ms, and says when it has finished.
import { setTimeout as pause } from "node:timers/promises"
import { startWatchdog } from "../../../lib/platform/aside/watchdog.mjs"

const TASKS = {
  waits: () => pause(1500),
  spins: () => {
    for (;;);
  },
}

await startWatchdog()(300, TASKS[process.argv[2]])
console.log("finished")
