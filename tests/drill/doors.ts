import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { setTimeout as pause } from "node:timers/promises"
import { placeOf } from "@/lib/platform/postgres/place"
import { runningPid } from "@/lib/platform/postgres/server"
import { congressWithDoors, doorClient, lostAndDoubled, scanOf } from "@/tests/bench/check-in/doors"
import type { BenchLine } from "@/tests/bench/line"
import { freePort } from "@/tests/support/free-port"
import { startProduct } from "../bench/server/start"
import type { Bounds } from "./main"

const PEOPLE = 300

/** A process and all that it has started. */
const familyOf = (pid: number): number[] => [
  pid,
  ...readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter(Boolean).map(Number).flatMap(familyOf),
]

/** Kills launcher, web server and database at once, `times` times, while eight doors check people in and repeat what got no answer. */
export async function drill({ times }: Bounds): Promise<BenchLine[]> {
  process.setMaxListeners(times + 20)
  const {
    data,
    made: { meetingId, tokens },
  } = await congressWithDoors(PEOPLE, 8)
  const port = await freePort()
  let product = await startProduct(data, port)
  const answered: string[] = []
  let over = false
  const doors = tokens.map(async (token) => {
    const send = doorClient(product.address, token, meetingId)
    while (!over) {
      const scan = scanOf(meetingId, answered.length % PEOPLE)
      while (!(await send([scan]).catch(() => null))) await pause(100)
      answered.push(scan.nonce)
    }
  })
  for (let round = 0; round < times; round++) {
    for (const enough = answered.length + 30 + round; answered.length < enough; ) await pause(7)
    const all = [product.pid, runningPid(placeOf(data)) ?? product.pid].flatMap(familyOf)
    spawnSync("bash", ["-c", `kill -9 ${all.join(" ")}`])
    product = await startProduct(data, port)
  }
  over = true
  await Promise.all(doors)
  const lines = lostAndDoubled(answered, await doorClient(product.address, tokens[0] ?? "", meetingId)([]))
  await product.stop()
  return lines.map((line) => ({ ...line, name: `kill -9 × ${times} of server and database ${line.name}` }))
}
