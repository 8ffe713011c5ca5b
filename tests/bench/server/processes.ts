import { readdirSync, readFileSync } from "node:fs"

type Process = { readonly pid: number; readonly parent: number; readonly command: string }

function read(pid: number): Process | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8")
    const parent = Number(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[1])
    return { pid, parent, command: readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ") }
  } catch {
    return null
  }
}

/** A process and everything that it has started, without the database, which is no Node process. */
function withChildren(root: number): Process[] {
  const all = readdirSync("/proc").flatMap((name) => (/^\d+$/.test(name) ? (read(Number(name)) ?? []) : []))
  const from = (one: Process): Process[] =>
    /^\S*postgres\b/.test(one.command) ? [] : [one, ...all.filter(({ parent }) => parent === one.pid).flatMap(from)]
  return all.filter(({ pid }) => pid === root).flatMap(from)
}

const pidsOf = (root: number): number[] => withChildren(root).map(({ pid }) => pid)

/** The web server among what the launcher started, with everything it started itself. */
export function webServer(launcher: number): number[] {
  const next = withChildren(launcher).find(({ parent, command }) => parent === launcher && /next/.test(command))
  return next ? pidsOf(next.pid) : []
}

function statusOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/status`, "utf8")
  } catch {
    return ""
  }
}

/** Resident memory of these processes in MB (10^6 bytes): now, at its highest, or now without the pages of files. */
export function residentMb(pids: readonly number[], figure: "VmRSS" | "VmHWM" | "RssAnon"): number {
  const kib = pids.map((pid) => {
    const found = new RegExp(`${figure}:\\s+(\\d+) kB`).exec(statusOf(pid))
    return Number(found?.[1] ?? 0)
  })
  return (kib.reduce((sum, one) => sum + one, 0) * 1024) / 1e6
}

/** Processor time that the main thread of a process has taken, in milliseconds. While it works, nobody else gets an answer. */
export function mainThreadMs(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/task/${pid}/stat`, "utf8")
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ")
  return (Number(fields[11]) + Number(fields[12])) * 10
}

/** Until a server that nobody asks has given back what it can (milliseconds). */
const REST = 30_000

/**
 * What a launcher and all its Node processes keep once nobody asks any more (MB). Growth is judged by `own`, which leaves out the pages of
 * files: the kernel drops those when it likes, and that would hide a leak.
 */
export async function residentAtRest(launcher: number): Promise<{ all: number; own: number }> {
  await new Promise((resolve) => setTimeout(resolve, REST))
  const all = pidsOf(launcher)
  return { all: residentMb(all, "VmRSS"), own: residentMb(all, "RssAnon") }
}

/** Adds up the memory of a process and all its Node processes four times a second. Returns what ends that and gives the highest sum (MB). */
export function watchPeak(root: number): () => number {
  let peak = 0
  const timer = setInterval(() => {
    peak = Math.max(peak, residentMb(pidsOf(root), "VmRSS"))
  }, 250).unref()
  return () => {
    clearInterval(timer)
    return peak
  }
}
