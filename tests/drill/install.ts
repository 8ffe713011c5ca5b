import { execFileSync, spawn } from "node:child_process"
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { pathToFileURL } from "node:url"
import { productRoot } from "@/lib/platform/root"
import type { BenchLine } from "../bench/line"
import { runOf, said } from "../support/crash"
import { freePort } from "../support/free-port"
import { httpSession } from "./http-session"

const LARGEST_MB = 700

/** As in an operator's shell: nothing of the checkout, and nothing of the npm that runs this drill. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) =>
      !/^(?:HUIWU_|DATABASE_|NEXTAUTH_|NODE_ENV|INIT_CWD|npm_(?!config_(?:registry|cache|userconfig)))/.test(name),
  ),
) as NodeJS.ProcessEnv

const run = (cwd: string, program: string, ...args: string[]): string =>
  execFileSync(program, args, { cwd, env, encoding: "utf8", maxBuffer: 1e9, stdio: ["ignore", "pipe", "inherit"] })

const isPdf = (bytes: Buffer): boolean => bytes.subarray(0, 5).toString() === "%PDF-"

/** Starts a command that serves, and hands its address and what it printed to `use`. */
async function serving(
  folder: string,
  command: string,
  use: (address: string, output: string) => Promise<void>,
): Promise<void> {
  const port = await freePort()
  const child = spawn(path.join(folder, "node_modules/.bin/huiwu"), [command, "--port", String(port)], {
    cwd: folder,
    env,
  })
  const run = runOf(child)
  try {
    await said(run, command === "demo" ? /\/p\/\S+\n/ : /\/claim\?token=/)
    await use(`http://localhost:${port}`, run.output())
  } finally {
    child.kill("SIGTERM")
    await run.ended
  }
}

async function answered(address: string, cookie = ""): Promise<Buffer> {
  const answer = await fetch(address, { headers: { cookie }, redirect: "error" })
  if (!answer.ok) throw new Error(`${address} answers ${answer.status}`)
  return Buffer.from(await answer.arrayBuffer())
}

async function tryDemo(address: string, output: string): Promise<void> {
  await answered(/http:\S+\/p\/\S+/.exec(output)?.[0] ?? "")
  const cookie = await httpSession(address, "admin", /admin \/ (\S+)/.exec(output)?.[1] ?? "")
  const found = async (page: string, pattern: RegExp): Promise<string> => {
    const id = pattern.exec(String(await answered(address + page, cookie)))?.[1]
    if (!id) throw new Error(`${page} has no link like ${pattern}`)
    return id
  }
  const event = await found("/events", /href="\/events\/(?!new")([\w-]+)"/)
  const meeting = await found(`/events/${event}/seating`, /\/seating\/([\w-]{20,})"/)
  const chart = await answered(
    `${address}/api/events/${event}/documents/seat-chart?version=latest&meeting=${meeting}`,
    cookie,
  )
  if (!isPdf(chart)) throw new Error("the demo's seat chart is no PDF")
  await answered(`${address}/events/${event}/people/export`, cookie)
}

function tryFiles(folder: string): void {
  const sample = (name: string): string => path.join(productRoot(), "prisma/sample/county-session", name)
  run(
    folder,
    "npx",
    "huiwu",
    "seat",
    "--hall",
    sample("hall.json"),
    "--roster",
    sample("roster.xlsx"),
    "-o",
    "plan.json",
  )
  run(folder, "npx", "huiwu", "print", "seat-chart", "--plan", "plan.json", "-o", "chart.pdf")
  if (!isPdf(readFileSync(path.join(folder, "chart.pdf")))) throw new Error("huiwu print wrote no PDF")
}

async function installed(way: string, folder: string, source: string): Promise<BenchLine[]> {
  mkdirSync(folder)
  writeFileSync(path.join(folder, "package.json"), "{}")
  run(folder, "npm", "install", "--no-audit", "--no-fund", source)
  const bill = path.join(folder, "node_modules/huiwu/dist/sbom.cdx.json")
  if (!readFileSync(bill, "utf8").includes('"pkg:npm/next@')) throw new Error(`${bill} does not list Next`)
  const files = (): string[] => readdirSync(path.join(folder, "node_modules"), { recursive: true, encoding: "utf8" })
  const before = new Set(files())
  const megabytes = (Number.parseInt(run(folder, "du", "-sk", "node_modules"), 10) * 1024) / 1e6
  await serving(folder, "demo", tryDemo)
  await serving(folder, "start", async (address) => void (await answered(`${address}/api/health`)))
  tryFiles(folder)
  for (const data of ["data/demo/secret", "data/secret"])
    if (!existsSync(path.join(folder, data))) throw new Error(`${data} is missing`)
  const added = files().filter((file) => !before.has(file))
  return [
    {
      name: `Installed ${way}`,
      value: megabytes,
      unit: "MB",
      limit: LARGEST_MB,
      note: "demo, start, seat and print work",
    },
    {
      name: "… files written into node_modules",
      value: added.length,
      unit: "",
      limit: 0,
      note: added.slice(0, 3).join(" "),
    },
  ]
}

/** Installs the product in an empty folder, from `npm pack` and from the last commit, and uses it there. Needs the registry. */
export async function drill(): Promise<BenchLine[]> {
  const place = mkdtempSync(path.join(tmpdir(), "huiwu-install-"))
  chmodSync(place, 0o755)
  try {
    const archive = path.join(place, run(productRoot(), "npm", "pack", "--silent", "--pack-destination", place).trim())
    const packed = run(place, "tar", "-tzf", archive).split("\n")
    const count = (name: string, pattern: RegExp): BenchLine => {
      const found = packed.filter((file) => pattern.test(file))
      return { name, value: found.length, unit: "", limit: 0, note: found[0] }
    }
    return [
      count("Tests in the archive", /\/(?:tests?|__tests__)\/|\.(?:test|spec)\.[cm]?[jt]sx?$/),
      count("Programs for one system in the archive", /\.(?:node|so|dylib|exe)$/),
      ...(await installed("from the archive", path.join(place, "archive"), archive)),
      ...(await installed("from git", path.join(place, "git"), `git+${pathToFileURL(productRoot()).href}`)),
    ]
  } finally {
    rmSync(place, { recursive: true, force: true })
  }
}
