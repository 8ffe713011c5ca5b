import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { backupKey } from "@/lib/cli/backup-key"
import { tryRestore } from "@/lib/cli/backup-verify"
import { main } from "@/lib/cli/main"
import { verifyBackup } from "@/lib/platform/backup/file"
import type { BenchLine } from "../bench/line"
import { stage } from "../bench/server/stage"
import { randomOf } from "../support/random"
import type { Bounds } from "./main"

/** A back-up of the sample session, restored whole, and refused each time one of its bytes has changed or its end is missing. */
export async function drill({ times }: Bounds): Promise<BenchLine[]> {
  const { data } = await stage()
  delete process.env.DATABASE_URL
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-drill-"))
  const key = backupKey({ data, key: undefined, plain: false })
  const whole = path.join(folder, "whole.huiwu")
  const damaged = path.join(folder, "damaged.huiwu")
  try {
    const made = await main(["backup", whole, "--data", data])
    const { tables } = await tryRestore({ file: whole, key })
    const bytes = readFileSync(whole)
    const random = randomOf(20270112)
    let taken = 0
    for (let n = 0; n < times; n++) {
      const copy = Buffer.from(n % 5 === 4 ? bytes.subarray(0, random(bytes.length)) : bytes)
      const at = random(copy.length)
      if (n % 5 !== 4) copy[at] = (copy[at] ?? 0) ^ (1 << random(8))
      writeFileSync(damaged, copy)
      taken += await verifyBackup({ file: damaged, key }).then(
        () => 1,
        () => 0,
      )
    }
    return [
      {
        name: "A back-up that cannot be made",
        value: made,
        unit: "",
        limit: 0,
        note: `${tables.length} tables restored and compared`,
      },
      { name: `… taken for whole, of ${times} damaged ones`, value: taken, unit: "", limit: 0 },
    ]
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
