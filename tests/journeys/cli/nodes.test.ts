import { spawn } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { Client } from "pg"
import { expect, inject, onTestFinished, test } from "vitest"
import { writeWorkbook } from "@/lib/platform/xlsx"
import { httpSession } from "@/tests/drill/http-session"
import { makeDatabase } from "@/tests/support/clone"
import { type Run, runOf, said } from "@/tests/support/crash"
import { freePort } from "@/tests/support/free-port"
import { findNode } from "@/tests/support/nodes"
import { textOf } from "@/tests/support/pdf-text"
import { actionId } from "@/tests/support/post-action"

/** The major versions that the operator's page promises. */
const PROMISED = /Supported Node\.js versions: ([\d, ]+)/
  .exec(readFileSync("docs/operating/installing.md", "utf8"))?.[1]
  ?.split(",")
  .map(Number)
if (!PROMISED) throw new Error("docs/operating/installing.md no longer names the versions of Node.js")

/** What Node.js prints about a deprecated or experimental feature, and what the web server prints about an exception. */
const COMPLAINT = /\(node:\d+\).*|.*(?:⨯|Z error ).*/g

/** An installation with the sample session. Its commands run on `node` and end with the test. */
async function installation(node: string) {
  const database = await makeDatabase()
  const data = mkdtempSync(path.join(tmpdir(), "huiwu-nodes-"))
  const port = await freePort()
  const client = new Client({ connectionString: database.url })
  await client.connect()
  const env = {
    PATH: process.env.PATH,
    NODE_OPTIONS: "--trace-warnings",
    ...inject("sampleSettings"),
    DATABASE_URL: database.url,
    HUIWU_DATA: data,
    HUIWU_ENV_FILE: "off",
  }
  const runs: Run[] = []
  onTestFinished(async () => {
    for (const { child } of runs) child.kill("SIGTERM")
    await Promise.all([client.end(), ...runs.map(({ ended }) => ended)])
    await database.drop()
    rmSync(data, { recursive: true, force: true })
  })
  const huiwu = (command: string): Run => {
    const child = spawn(node, ["bin/huiwu.mjs", command, "--port", String(port)], {
      env: env as unknown as NodeJS.ProcessEnv,
    })
    const run = runOf(child)
    runs.push(run)
    return run
  }
  const rows = async (sql: string): Promise<Record<string, string>[]> => (await client.query(sql)).rows
  return { origin: `http://localhost:${port}`, huiwu, rows }
}

/** Uploads a workbook with one person as the page does: first for the preview, then with the preview's digest. */
async function importPerson(origin: string, cookie: string, eventId: string, name: string): Promise<void> {
  const columns = [{ header: "姓名" }, { header: "性别" }, { header: "手机" }]
  const workbook = await writeWorkbook([{ name: "代表", columns, rows: [[name, "女", "19900009999"]] }])
  const upload = async (action: string, more: object): Promise<string> => {
    const body = new FormData()
    body.set("1", new File([new Uint8Array(workbook)], "名单.xlsx"))
    body.set("0", JSON.stringify([{ eventId, file: "$B1", answers: {}, ...more }]))
    const headers = { cookie, origin, "next-action": actionId(action) }
    return (await fetch(`${origin}/events/${eventId}/people/import`, { method: "POST", headers, body })).text()
  }
  const digest = /"digest":"([0-9a-f]{64})"/.exec(await upload("previewImportAction", {}))?.[1]
  expect(digest, "the digest of the preview").toBeDefined()
  await upload("confirmImportAction", { digest })
}

test.for(PROMISED)(
  "on Node.js %i the product starts without warnings, signs in, imports a list, prints a paper and signs out",
  async (major, { skip }) => {
    const node = await findNode(major)
    if ("missing" in node) {
      if (process.env.CI === "true") throw new Error(node.missing)
      return skip(node.missing)
    }
    const { origin, huiwu, rows } = await installation(node.program)
    const server = huiwu("start")
    await said(server, /Huiwu is ready/)

    const password = inject("demo").accounts.find(({ loginName }) => loginName === "admin")?.password ?? ""
    const cookie = await httpSession(origin, "admin", password)
    const [event] = await rows(`SELECT id FROM "Event" WHERE title LIKE '云溪县第十九届%' ORDER BY "createdAt"`)
    if (!event?.id) throw new Error("the sample has no session")

    await importPerson(origin, cookie, event.id, "欧阳新月")
    expect(
      await rows(
        `SELECT "eventId" FROM "Participation" JOIN "Person" p ON p.id = "personId" WHERE p.name = '欧阳新月'`,
      ),
    ).toEqual([{ eventId: event.id }])

    const paper = await fetch(`${origin}/api/events/${event.id}/documents/schedule`, { headers: { cookie } })
    expect(paper.status).toBe(200)
    const [page] = await textOf(new Uint8Array(await paper.arrayBuffer()))
    expect(page?.boxes.map(({ text }) => text).join("")).toContain("云溪县第十九届")

    await fetch(`${origin}/api/sign-out`, { method: "POST", headers: { cookie, origin }, redirect: "manual" })
    expect((await fetch(`${origin}/api/search?q=a`, { headers: { cookie } })).status).toBe(401)

    // One version is enough for the doctor beside a running server.
    if (major === PROMISED.at(-1)) {
      const doctor = huiwu("doctor")
      await doctor.ended
      expect(doctor.output()).toMatch(/^✓ 登录接口应答正常（http/m)
      expect(doctor.output().match(COMPLAINT)).toBeNull()
    }

    server.child.kill("SIGTERM")
    expect(await server.ended).toBe(0)
    expect(server.output().match(COMPLAINT), server.output()).toBeNull()
  },
)

test("while no server runs, the doctor tries signing in on one of its own, which does no background work", async () => {
  const { huiwu, rows } = await installation(process.execPath)
  const traces = () =>
    rows(`SELECT (SELECT count(*) FROM "AuditEntry") AS entries, (SELECT count(*) FROM "AuditSeal") AS seals,
      (SELECT count(*) FROM "SignInAttempts") AS attempts`)
  const before = await traces()
  const doctor = huiwu("doctor")
  await doctor.ended
  expect(doctor.output()).toMatch(/^✓ 登录接口应答正常（临时启动的网站）/m)
  expect(await traces()).toEqual(before)
})
