import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"

const enginesOf = (file: string): string => JSON.parse(readFileSync(file, "utf8")).engines.node
const RANGE = enginesOf("package.json")

test("Huiwu asks for the versions of Node.js that Prisma supports", () => {
  expect(RANGE).toBe(enginesOf("node_modules/prisma/package.json"))
})

test.each(["docs/operating/installing.md", "docs/operating/zh-CN/installing.md"])("%s names them", (page) => {
  for (const version of RANGE.match(/\d+(\.[1-9]\d*)?/g).filter((found) => found !== "0"))
    expect(readFileSync(page, "utf8")).toContain(version)
})

test.each([
  ["18.20.4", false],
  ["20.18.3", false],
  ["20.19.0", true],
  ["21.7.3", false],
  ["22.11.0", false],
  ["22.12.0", true],
  ["23.11.1", false],
  ["24.0.0", true],
  ["25.1.0", true],
])("the launcher on Node.js %s goes on: %s", (version, isSupported) => {
  // The launcher's next step looks for the product, and ends the test's process.
  const pretend = `import fs from "node:fs"; import { syncBuiltinESMExports } from "node:module";
    Object.defineProperty(process.versions, "node", { value: "${version}" });
    fs.existsSync = () => process.exit(0); syncBuiltinESMExports()`
  const preload = `data:text/javascript,${encodeURIComponent(pretend)}`
  const { status, stderr } = spawnSync(process.execPath, ["--import", preload, "bin/huiwu.mjs"], { encoding: "utf8" })
  expect(status).toBe(isSupported ? 0 : 2)
  expect(stderr.includes(`20.19+, 22.12+, 24.0+; this is ${version}`)).toBe(!isSupported)
})
