#!/usr/bin/env node
import { existsSync } from "node:fs"

const [major, minor] = process.versions.node.split(".").map(Number)
if (major < 20 || (major === 20 && minor < 19)) {
  process.stderr.write(
    `需要 Node.js 20.19 以上，当前为 ${process.versions.node}。\nNode.js 20.19 or later is needed; this is ${process.versions.node}.\n`,
  )
  process.exit(2)
}
// In the npm package this file stands alone, beside the built product (pack.mjs).
const loader = ["./load.mjs", "../dist/bin/load.mjs"].map((file) => new URL(file, import.meta.url)).find(existsSync)
if (!loader) {
  process.stderr.write(
    "安装包中没有构建好的程序。请重新打包或安装，不要使用 --ignore-scripts。\nThe package lacks the built product. Pack or install it again, without --ignore-scripts.\n",
  )
  process.exit(1)
}
const { compileFirst, moduleLoader } = await import(loader.href)
const argv = process.argv.slice(2)
if (argv[0] === "demo") compileFirst()
const load = await moduleLoader({ fromSources: ["dev", "bench", "drill"].includes(argv[0]) })
const { main } = await load("lib/cli/main")
process.exitCode = await main(argv)
