#!/usr/bin/env node
import { moduleLoader } from "./load.mjs"

const [major, minor] = process.versions.node.split(".").map(Number)
if (major < 20 || (major === 20 && minor < 19)) {
  process.stderr.write(
    `需要 Node.js 20.19 以上，当前为 ${process.versions.node}。\nNode.js 20.19 or later is needed; this is ${process.versions.node}.\n`,
  )
  process.exit(2)
}
const argv = process.argv.slice(2)
const load = await moduleLoader({ fromSources: ["dev", "demo", "bench", "drill"].includes(argv[0]) })
const { main } = await load("lib/cli/main")
process.exitCode = await main(argv)
