// The step of `npm run build` that builds the web server, and says how far it is.
import { moduleLoader } from "./load.mjs"

const load = await moduleLoader({ fromSources: true })
const { build } = await load("lib/cli/build")
await build().catch((error) => {
  process.stderr.write(`${error.message}\n`)
  process.exit(1)
})
