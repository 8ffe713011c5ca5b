import { execFile } from "node:child_process"
import { once } from "node:events"
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { createServer } from "node:http"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"

/** Runs the check in a project of one package, against a registry on this machine that gives this answer to every request. */
async function checkAgainst(status: number, body: object): Promise<{ code: unknown; output: string }> {
  const registry = createServer((request, response) => {
    const isAudit = request.url?.includes("/security/")
    response.writeHead(isAudit ? status : 404, { "Content-Type": "application/json" })
    response.end(JSON.stringify(isAudit ? body : {}))
  }).listen(0, "127.0.0.1")
  await once(registry, "listening")
  const cwd = mkdtempSync(join(tmpdir(), "huiwu-advisories-"))
  onTestFinished(() => {
    registry.close()
    rmSync(cwd, { recursive: true })
  })
  for (const file of ["bin/dependencies.mjs", "lib/cli/bundle/licences.json"]) cpSync(file, join(cwd, file))
  const project = { name: "sample", dependencies: { left: "1.0.0" } }
  const packages = { "": project, "node_modules/left": { version: "1.0.0" } }
  writeFileSync(join(cwd, "package.json"), JSON.stringify(project))
  writeFileSync(join(cwd, "package-lock.json"), JSON.stringify({ lockfileVersion: 3, packages }))
  const env = {
    PATH: process.env.PATH,
    HOME: cwd,
    npm_config_registry: `http://127.0.0.1:${registry.address().port}/`,
    npm_config_noproxy: "127.0.0.1",
    npm_config_update_notifier: "false",
  }
  return new Promise((resolve) =>
    execFile(process.execPath, ["bin/dependencies.mjs", "--advisories"], { cwd, env }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: stdout + stderr }),
    ),
  )
}

const ADVISORY = { id: 1, title: "Bad", severity: "high", vulnerable_versions: "<2.0.0" }

test.each([
  ["refuses", 403, { error: "Forbidden" }, 2, /not checked.*403/],
  ["knows no advisory", 200, {}, 0, /No known vulnerabilities/],
  ["knows a grave one", 200, { left: [ADVISORY] }, 1, /high: left/],
])("the check of advisories, when the registry %s", async (_, status, body, code, output) => {
  expect(await checkAgainst(status, body)).toEqual({ code, output: expect.stringMatching(output) })
})
