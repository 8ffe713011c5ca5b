import { spawnSync } from "node:child_process"
import path from "node:path"

/** True when this process is known to be something else than PostgreSQL. False also when it has ended, or `ps` cannot tell. */
export function isOtherProgram(pid: number): boolean {
  const { status, stdout } = spawnSync("ps", ["-p", String(pid), "-o", "comm="], { encoding: "utf8" })
  // macOS prints the whole path.
  const name = status === 0 ? path.basename(stdout.trim()) : ""
  return name !== "" && !/postgres|postmaster/.test(name)
}
