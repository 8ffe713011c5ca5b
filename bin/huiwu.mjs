#!/usr/bin/env node
import { existsSync, readFileSync } from "node:fs"

const { engines } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"))
const supported = [...engines.node.matchAll(/(\^|>=)(\d+)\.(\d+)/g)]
const [major, minor] = process.versions.node.split(".").map(Number)
const fits = ([, sign, line, least]) =>
  major === Number(line) ? minor >= Number(least) : sign === ">=" && major > Number(line)
if (!supported.some(fits)) {
  const versions = supported.map(([, , line, least]) => `${line}.${least}+`).join(", ")
  process.stderr.write(
    `支持的 Node.js 版本为 ${versions}，当前为 ${process.versions.node}。\nThe supported versions of Node.js are ${versions}; this is ${process.versions.node}.\n`,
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
