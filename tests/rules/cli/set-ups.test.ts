import { afterEach, expect, onTestFinished, test, vi } from "vitest"
import { checkNodeVersion } from "@/lib/cli/doctor/node-version"
import { checkPrinting } from "@/lib/cli/doctor/printing"
import { ready, refuseBlockedPort } from "@/lib/cli/serve"
import { freePort } from "@/tests/support/free-port"
import { localServer } from "@/tests/support/local-server"

afterEach(() => void vi.unstubAllEnvs())

test.each([
  ["20.20.2", "2026-04-30", true],
  ["20.20.2", "2026-05-01", "warning"],
  ["22.12.0", "2027-01-01", true],
  ["22.12.0", "2027-05-01", "warning"],
  ["25.1.0", "2027-01-01", "warning"],
  ["30.0.0", "2027-01-01", true],
])("the doctor's verdict on Node.js %s on %s is %s", (version, day, ok) => {
  expect(checkNodeVersion(version, new Date(day)).ok).toBe(ok)
})

test("a page is printed and read back when the running script has Chinese in its path", async () => {
  const script = process.argv[1]
  onTestFinished(() => void process.argv.splice(1, 1, script))
  process.argv[1] = "/srv/会务 程序/bin/huiwu.mjs"
  expect((await checkPrinting()).at(-1)).toMatchObject({ ok: true, en: "a test page was printed to PDF and read back" })
})

test("a port that browsers block is refused, unless people come through a proxy", async () => {
  const host = "127.0.0.1"
  vi.stubEnv("NEXTAUTH_URL", "")
  vi.stubEnv("HUIWU_URL", "")
  for (const port of [4190, 6000])
    await expect(refuseBlockedPort({ host, port })).rejects.toThrow(/browsers refuse.*--port/)
  await expect(refuseBlockedPort({ host, port: await freePort() })).resolves.toBeUndefined()
  vi.stubEnv("HUIWU_URL", "https://huiwu.example.cn")
  await expect(refuseBlockedPort({ host, port: 4190 })).resolves.toBeUndefined()
})

test.each([
  [503, /HTTP 503: the database/],
  [500, /HTTP 500\. See the log/],
  [null, /api\/health does not answer/],
])("a start whose server answers %s gives up and says why", async (status, reason) => {
  const { url } = await localServer((response) => (status ? response.writeHead(status).end() : response.destroy()))
  const running = { exitCode: null, signalCode: null }
  const place = { host: "127.0.0.1", port: Number(new URL(url).port) }
  await expect(ready(running, place, { silent: 0, failing: 0 })).rejects.toThrow(reason)
})
