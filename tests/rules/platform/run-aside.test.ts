import { readdirSync, readFileSync } from "node:fs"
import { expect, test } from "vitest"

/** runAside("lib/core/guest-list/store/import", { confirmImport }) */
const CALL = /runAside\(\s*"([^"]+)",\s*\{\s*(\w+)\s*\}/g

test("whatever runs aside is exported where the process beside looks for it", () => {
  const files = ["app", "lib"].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((file) => `${folder}/${file}`),
  )
  const calls = files
    .filter((file) => file.endsWith(".ts") && !file.startsWith("lib/platform/aside"))
    .flatMap((file) => [...readFileSync(file, "utf8").matchAll(CALL)])
  expect(calls.length).toBeGreaterThan(8)
  for (const [, module, name] of calls)
    expect(readFileSync(`${module}.ts`, "utf8")).toMatch(new RegExp(`^export (?:async function|const) ${name}\\b`, "m"))
})
