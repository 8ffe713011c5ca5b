// The process of `runApart` (apart.ts).
import { moduleLoader } from "../../bin/load.mjs"

// Ctrl-C is for the launcher to answer, and this process does not outlive a launcher that was killed.
process.on("SIGINT", () => undefined)
process.once("disconnect", () => process.exit())
process.once("message", async ({ module, name, input }) => {
  const load = await moduleLoader()
  const value = await (await load(module))[name](...input)
  process.send({ value }, () => process.exit())
})
