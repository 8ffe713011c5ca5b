import { execSync } from "node:child_process"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { faultsOf, type Result } from "../../support/dispatch/evaluate"
import type { Instance } from "../../support/dispatch/instances"

/** The peer may count in thousandths of a minute. */
const SLACK = 0.002

/**
 * What the peer makes of an instance; null without one. HUIWU_DISPATCH_PEER is a command line, to which the problem file and the
 * processor seconds are added. It prints a result as `huiwu dispatch --json` does.
 */
export function peerResult(instance: Instance, seconds: number): Result | null {
  const command = process.env.HUIWU_DISPATCH_PEER
  if (!command) return null
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-peer-"))
  try {
    const file = path.join(folder, "problem.json")
    writeFileSync(file, JSON.stringify(instance))
    const result: Result = JSON.parse(execSync(`${command} "${file}" ${seconds}`, { encoding: "utf8" }))
    const faults = faultsOf(instance, result, SLACK)
    if (faults.length > 0) throw new Error(`The peer's plan is wrong: ${faults.join("; ")}`)
    return result
  } finally {
    rmSync(folder, { recursive: true })
  }
}
