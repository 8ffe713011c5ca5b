import { cpus, totalmem } from "node:os"
import { parseArgs } from "node:util"
import { build, generate, isBuilt, isStale } from "@/lib/cli/build"
import { runScript, said } from "../support/crash"
import type { BenchLine } from "./line"
import { median, mergeRuns } from "./merge"
import { type Judged, judgeBeside, REFERENCE_MS, table } from "./table"

/** What is measured: the file, in how many fresh processes, how often in each (the first time warms up). */
const BENCHES = [
  { name: "import", processes: 2, times: 4 },
  { name: "preview", processes: 1, times: 4 },
  { name: "conflicts", processes: 2, times: 3 },
  { name: "finder", processes: 2, times: 3 },
  { name: "bookings", processes: 1, times: 3 },
  { name: "api", processes: 1, times: 1 },
  { name: "directory", processes: 1, times: 1 },
  { name: "suggestions", processes: 1, times: 1 },
  { name: "follow-up", processes: 1, times: 1 },
  { name: "late-change", processes: 1, times: 4 },
  { name: "review", processes: 1, times: 4 },
  { name: "seating", processes: 2, times: 5 },
  { name: "arrange", processes: 1, times: 1 },
  { name: "rearrange", processes: 1, times: 1 },
  { name: "dispatch", processes: 1, times: 1 },
  { name: "halls", processes: 2, times: 5 },
  { name: "constraints", processes: 3, times: 5 },
  { name: "tables", processes: 1, times: 2 },
  { name: "lodging", processes: 1, times: 1 },
  { name: "shifts", processes: 1, times: 1 },
  { name: "documents", processes: 3, times: 4 },
  { name: "archive", processes: 1, times: 1 },
  { name: "coverage", processes: 1, times: 1 },
  { name: "messengers", processes: 1, times: 1 },
  { name: "mails", processes: 1, times: 1 },
  { name: "series", processes: 1, times: 1 },
  { name: "limits", processes: 1, times: 1 },
  { name: "paste", processes: 1, times: 1 },
  { name: "first-start", processes: 1, times: 1 },
  { name: "editor", processes: 1, times: 1, built: true },
  { name: "board", processes: 1, times: 1, built: true },
  { name: "floor-plan", processes: 1, times: 1, built: true },
  { name: "programme", processes: 1, times: 1, built: true },
  { name: "clicks", processes: 1, times: 1, built: true },
  { name: "guest-list", processes: 1, times: 1, built: true },
  { name: "pages", processes: 1, times: 1, built: true },
  { name: "command", processes: 1, times: 1, built: true },
  { name: "notices", processes: 1, times: 1, built: true },
  { name: "by-hand", processes: 1, times: 1, built: true },
  { name: "readiness", processes: 1, times: 1, built: true },
  { name: "check-in", processes: 1, times: 1, built: true },
  { name: "materials", processes: 1, times: 1, built: true },
  { name: "minutes", processes: 1, times: 1, built: true },
  { name: "past", processes: 1, times: 1, built: true },
  { name: "publishing", processes: 1, times: 1, built: true },
  { name: "busy", processes: 1, times: 1, built: true },
  { name: "server", processes: 1, times: 1, built: true },
  { name: "readers", processes: 1, times: 1, built: true },
] as const

/** What runs when no name is given: the lines of these benches that begin so. */
const HEADLINES: Readonly<Partial<Record<(typeof BENCHES)[number]["name"], readonly string[]>>> = {
  import: ["import preview"],
  conflicts: ["conflicts of 3,000", "clashes of 20,000"],
  finder: ["640 times"],
  "late-change": ["Late change w", "All its papers"],
  seating: ["Seating 3,000", "Checks of that plan"],
  dispatch: ["An office's day", "Tours of 400", "Dispatch a2-16"],
  documents: ["Seat chart of 3,000 seats, cold", "500 name cards", "Names by strokes"],
  clicks: ["300 people", "3,000 people"],
  pages: ["Overview: first", "People: first", "Export of 3,000", "Search by initials"],
  server: ["Built server to first page", "Delegate's page", "Memory after", "Memory at the peak"],
}

async function runs(file: string, times: number, env: Record<string, string> = {}): Promise<BenchLine[][]> {
  const run = runScript("tests/bench/run-one.ts", [file, String(times)], env)
  run.child.stderr?.pipe(process.stderr)
  const [, json = "[]"] = await said(run, /^lines (.*)$/m)
  await run.ended
  return JSON.parse(json) as BenchLine[][]
}

/** In a process of its own, so that it is the same work every time. */
const reference = async (): Promise<number> => (await runs("tests/bench/reference.ts", 1))[0]?.[0]?.value ?? Number.NaN

/**
 * `huiwu bench [all | name …] [--json] [--as-built]`: figures with their limits; without a name, the headlines. Times are judged
 * beside a fixed piece of work that is measured before and after each bench. Figures are figures: the exit code is 0 unless a
 * bench itself broke. `--as-built` measures the built server as it is, even when the sources are newer.
 */
export async function run(argv: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: argv,
    allowPositionals: true,
    options: {
      lang: { type: "string" },
      json: { type: "boolean", default: false },
      "as-built": { type: "boolean", default: false },
    },
  })
  const say = (line: string): void => void process.stderr.write(`${line}\n`)
  const names: readonly string[] = ["all", ...BENCHES.map(({ name }) => name)]
  const unknown = positionals.filter((name) => !names.includes(name))
  if (unknown.length > 0) say(`没有该项 no such bench: ${unknown.join(" ")}\n${names.join(" ")}`)
  const brief = positionals.length === 0
  const wanted = BENCHES.filter(({ name }) =>
    brief ? name in HEADLINES : positionals.includes(name) || positionals.includes("all"),
  )
  if (wanted.some((one) => "built" in one) && (values["as-built"] ? !isBuilt() : isStale())) {
    generate()
    await build()
  }
  const judged: Judged[] = []
  const broken: string[] = []
  const references = [await reference()]
  for (const { name, processes, times } of wanted) {
    say(`… ${name}`)
    try {
      const all: BenchLine[][][] = []
      const env = { HUIWU_ROUNDS: brief ? "" : "all" }
      for (let n = 0; n < (brief ? 1 : processes); n++) all.push(await runs(`tests/bench/${name}.ts`, times, env))
      references.push(await reference())
      const lines = mergeRuns(all).filter(
        (line) => !brief || HEADLINES[name]?.some((start) => line.name.startsWith(start)),
      )
      broken.push(...lines.filter(({ failed }) => failed).map((line) => `${line.name}: ${line.note}`))
      judged.push(
        ...lines.filter(({ failed }) => !failed).map((line) => judgeBeside(line, median(references.slice(-2)))),
      )
    } catch (error) {
      broken.push(name)
      say(`${name}: ${(error as Error).message}`)
    }
  }
  const machine = `Node ${process.versions.node}, ${cpus().length} × ${cpus()[0]?.model ?? "?"}, ${Math.round(totalmem() / 2 ** 30)} GiB`
  const referenceMs = median(references)
  const scale = `The reference took ${referenceMs.toFixed(0)} ms. After → stands the figure for a machine on which it takes ${REFERENCE_MS} ms.`
  if (values.json) console.log(JSON.stringify({ machine, referenceMs, lines: judged, broken }))
  else console.log(`\n${machine}\n${scale}\n\n${table(judged)}`)
  for (const name of broken) say(`未能测量 not measured: ${name}`)
  return broken.length > 0 ? 1 : 0
}
