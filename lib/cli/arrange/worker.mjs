import { moduleLoader } from "../../../bin/load.mjs"

// A thread does not take over how its parent loads modules.
const load = await moduleLoader()
await load("lib/cli/arrange/worker")
