import { spawn } from "node:child_process"
import { chmodSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import type { BenchLine } from "../bench/line"
import { startProduct } from "../bench/server/start"
import { freePort } from "../support/free-port"
import { postAction } from "../support/post-action"
import { rosterFile } from "../support/roster-file"
import type { Bounds } from "./main"
import { type Served, served, timed } from "./served"

const PEOPLE = 1000
/** It ends by itself after half an hour, should this process be killed. */
const LOOP = "for (const end = Date.now() + 1_800_000; Date.now() < end; );"

async function importsList({ ready: { eventId, cookie }, product, ask }: Served, file: File): Promise<boolean> {
  const listed = async (): Promise<number> => Number((await ask(`SELECT count(*) AS n FROM "Participation"`))[0]?.n)
  const upload = (action: string, more: object) =>
    postAction(
      { origin: product.address, cookie },
      action,
      `/events/${eventId}/people/import`,
      { eventId, file: "$B1", answers: {}, ...more },
      file,
    )
  const before = await listed()
  const digest = /"digest":"(\w{64})"/.exec((await upload("previewImportAction", {})).text)?.[1]
  await upload("confirmImportAction", { digest })
  return (await listed()) > before
}

async function printsChart({ ready: { eventId, seated, cookie }, product }: Served): Promise<boolean> {
  const address = `${product.address}/api/events/${eventId}/documents/seat-chart?meeting=${seated[0]}`
  const answer = await fetch(address, { headers: { cookie: `${cookie.name}=${cookie.value}` } })
  return (await answer.text()).startsWith("%PDF-")
}

async function loadsDemo(): Promise<boolean> {
  const data = mkdtempSync(path.join(tmpdir(), "huiwu-busy-"))
  chmodSync(data, 0o711)
  const demo = await startProduct(data, await freePort(), "demo").catch(() => null)
  await demo?.stop()
  rmSync(data, { recursive: true, force: true })
  return demo !== null
}

/** An import, a paper and the demo beside `times` programs that keep a processor busy. They may take long, but must finish. */
export const drill = ({ times }: Bounds): Promise<BenchLine[]> =>
  served(async (office) => {
    const file = new File([new Uint8Array(await rosterFile(PEOPLE))], "名单.xlsx")
    // Each in a session of its own, as other people's programs are: the system shares the processors among sessions first.
    const loops = Array.from({ length: times }, () =>
      spawn(process.execPath, ["-e", LOOP], { detached: true, stdio: "ignore" }),
    )
    const failures = async (name: string, work: () => Promise<boolean>): Promise<BenchLine> => {
      const { ms, value } = await timed(work)
      return { name: `${name}: failed`, value: value ? 0 : 1, unit: "", limit: 0, note: `${(ms / 1000).toFixed(0)} s` }
    }
    try {
      return [
        await failures(`Beside ${times} busy loops, an import of ${PEOPLE} people`, () => importsList(office, file)),
        await failures("… a seat chart", () => printsChart(office)),
        await failures("… the demo", loadsDemo),
      ]
    } finally {
      for (const loop of loops) loop.kill("SIGKILL")
    }
  })
