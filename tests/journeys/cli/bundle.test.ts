import { execFileSync, spawn, spawnSync } from "node:child_process"
import { createHash } from "node:crypto"
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, expect, test } from "vitest"
import { encode } from "@/tests/support/encode"
import { freePort } from "@/tests/support/free-port"

const place = mkdtempSync(path.join(tmpdir(), "huiwu-bundle-"))
chmodSync(place, 0o755)
afterAll(() => rmSync(place, { recursive: true, force: true }))

const LARGEST_MB = 450

test("the bundle starts in an empty place with Node alone, and is small", async () => {
  const archive = path.join(place, "huiwu.tar.gz")
  const said = execFileSync(process.execPath, ["bin/huiwu.mjs", "bundle", archive], { encoding: "utf8" })
  expect(Number(/unpacked (\d+) MB/.exec(said)?.[1])).toBeLessThan(LARGEST_MB)
  const sum = createHash("sha256").update(readFileSync(archive)).digest("hex")
  expect(readFileSync(`${archive}.sha256`, "utf8")).toBe(`${sum}  huiwu.tar.gz\n`)
  execFileSync("tar", ["-xzf", archive, "-C", place])
  const folder = path.join(place, "huiwu")
  expect(existsSync(path.join(folder, "node_modules/typescript"))).toBe(false)
  const bill = JSON.parse(readFileSync(path.join(folder, "sbom.cdx.json"), "utf8")) as {
    components: { name: string }[]
  }
  const names = bill.components.map(({ name }) => name)
  expect(names).toEqual(expect.arrayContaining(["next", "@base-ui/react"]))
  expect(names).not.toContain("typescript")

  const port = String(await freePort())
  const env = {
    PATH: "/usr/bin:/bin",
    HOME: place,
    HUIWU_DATA: path.join(place, "data"),
  } as unknown as NodeJS.ProcessEnv
  // The detector of encodings is loaded by its name, which no bundler follows.
  const schedule = path.join(place, "schedule.csv")
  writeFileSync(schedule, encode("日期,时间,会议名称,地点\n2027-03-15,9:00-10:00,开班式,第一会议室", "gb18030"))
  const checked = spawnSync(process.execPath, ["bin/huiwu.mjs", "conflicts", schedule], {
    cwd: folder,
    env,
    encoding: "utf8",
  })
  expect(checked).toMatchObject({ status: 0, stderr: expect.stringContaining("GB18030") })

  const server = spawn(process.execPath, ["bin/huiwu.mjs", "start", "--port", port], { cwd: folder, env })
  const ended = new Promise<number | null>((resolve) => server.once("exit", resolve))
  let output = ""
  await new Promise<void>((resolve, reject) => {
    const hear = (piece: Buffer): void => {
      output += piece.toString()
      if (output.includes("Huiwu is ready")) resolve()
    }
    server.stdout.on("data", hear)
    server.stderr.on("data", hear)
    void ended.then(() => reject(new Error(output)))
  })
  expect((await fetch(`http://127.0.0.1:${port}/api/health`)).status).toBe(200)
  expect((await fetch(`http://127.0.0.1:${port}/sign-in`)).status).toBe(200)
  server.kill("SIGTERM")
  expect(await ended).toBe(0)
})
