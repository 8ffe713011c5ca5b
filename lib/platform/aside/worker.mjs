import { constants, setPriority } from "node:os"
import { moduleLoader } from "../../../bin/load.mjs"

// Pages go first.
setPriority(constants.priority.PRIORITY_BELOW_NORMAL)
// What runs here runs in place (lib/platform/aside.ts).
delete process.env.NEXT_RUNTIME
const load = await moduleLoader({ fromSources: process.env.NODE_ENV === "development" })
const { asking } = await load("lib/platform/asker")

/** Runs a task of tasks.ts, or a function that a module of the product exports, for whoever asked for it. */
export default async ({ module, name, input, from }) => {
  const tasks = module ? await load(module) : (await load("lib/platform/aside/tasks")).TASKS
  return asking(from, () => tasks[name](...input))
}
