import { execFileSync } from "node:child_process"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { generate } from "@/lib/cli/build"
import { productRoot } from "@/lib/platform/root"
import { fullSession } from "../../support/lodging/problems"
import type { BenchLine } from "../line"
import { middleOf } from "../timed"

const nameOf = (at: number): string => String.fromCodePoint(0x738b, 0x4e00 + (at % 100), 0x5b50 + Math.floor(at / 100))

/** The milliseconds of `huiwu lodge` for so many guests. It throws unless all are lodged. */
async function lodge(count: number): Promise<number> {
  const { guests, rooms } = fullSession(1, count)
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-bench-"))
  const table = (name: string, header: string, rows: readonly (string | number)[][]): string[] => {
    const file = path.join(folder, `${name}.csv`)
    writeFileSync(file, [header, ...rows.map((row) => row.join())].join("\n"))
    return [`--${name}`, file]
  }
  const roomRows = rooms.map(({ hotelId, floor, beds }, at) => [hotelId, floor, 1000 + at, beds])
  const guestRows = guests.map(({ sex, group, arrivesOn, leavesOn }, at) => [
    nameOf(at),
    sex === "MALE" ? "男" : "女",
    group,
    arrivesOn,
    leavesOn,
  ])
  const args = [
    path.join(productRoot(), "bin/huiwu.mjs"),
    "lodge",
    ...table("rooms", "宾馆,楼层,房号,床位", roomRows),
    ...table("guests", "姓名,性别,代表团,入住,退房", guestRows),
  ]
  try {
    return await middleOf(3, () => execFileSync(process.execPath, args, { stdio: "ignore" }))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** How the whole command grows when no bed is to spare. */
export async function commandGrowth(): Promise<BenchLine> {
  // A command that has to read its sources starts slowly, which would flatter the factor.
  generate()
  const [few, many] = [await lodge(1000), await lodge(10_000)]
  return {
    name: "huiwu lodge without a spare bed: 10,000 guests beside 1,000",
    value: many / few,
    unit: "times",
    limit: 15,
    note: `${many.toFixed(0)} ms against ${few.toFixed(0)} ms`,
  }
}
