import { execFileSync } from "node:child_process"
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import ExcelJS from "exceljs"
import { afterAll, describe, expect, test } from "vitest"
import { isBundle, isEventExport } from "@/lib/cli/files/output-kinds"
import { main } from "@/lib/cli/main"
import { writeZip } from "@/lib/platform/xlsx/zip-write"
import { PACKED_NAME } from "@/lib/workflows/event-file/schema/file"
import { commandOf } from "@/tests/support/command"
import { fileOf, RELEASES } from "@/tests/support/releases/recorded"

const huiwu = commandOf(main)
const folder = mkdtempSync(path.join(tmpdir(), "huiwu-output-"))
const at = (name: string): string => path.join(folder, name)
const write = (name: string, content: string | Uint8Array): string => {
  writeFileSync(at(name), content)
  return at(name)
}
afterAll(() => rmSync(folder, { recursive: true }))

const rows = [{ label: "1", blocks: [3] }]
const hall = write(
  "hall.json",
  JSON.stringify({ name: "Hall", sections: [{ name: "Floor", rows, numbering: { scheme: "left-to-right" } }] }),
)
const roster = write("roster.csv", "姓名,代表团\n丁一,一团\n王二,一团\n")
const seat = ["seat", "--hall", hall, "--roster", roster, "-o"]
const plan = at("plan.json")
await huiwu(...seat, plan)
const change = ["seat", "change", "--plan", plan, "--change", write("change.json", '{"absent":["王二"]}'), "-o"]
const print = ["print", "seat-chart", "--plan", plan, "-o"]

const FOREIGN: Readonly<Record<string, Buffer>> = {
  notes: Buffer.from("Call the caterer"),
  hall: readFileSync(hall),
  workbook: readFileSync("prisma/sample/county-session/roster.xlsx"),
  "plain backup": readFileSync(fileOf("e991d55", "backup.huiwu")),
  "sealed backup": Buffer.from(`huiwu-sealed-1\n${"x".repeat(99)}`),
}

/** `event export` needs a database, so tests/store/releases/stored.test.ts lets it replace the exports of every release. */
const WRITERS: readonly [name: string, words: string[], ending: string][] = [
  ["seat", seat, "json"],
  ["seat change", change, "json"],
  ...["pdf", "xlsx", "svg", "png"].map((ending): [string, string[], string] => [`print ${ending}`, print, ending]),
  ["bundle --sbom", ["bundle", "--sbom"], "json"],
]

describe.each([
  ...WRITERS,
  ["bundle", ["bundle"], "tar.gz"],
  ["event export", ["event", "export", "any", "--data", at("data"), "-o"], "json"],
])("%s", (_, words, ending) => {
  test.each(Object.entries(FOREIGN))("refuses to overwrite: %s", async (_, content) => {
    const file = write(`precious.${ending}`, content)
    expect(await huiwu(...words, file, "--lang", "en")).toMatchObject({
      code: 2,
      err: expect.stringContaining("was not overwritten"),
    })
    expect(readFileSync(file).equals(content)).toBe(true)
  })
})

test.each(WRITERS)("%s overwrites an empty file and its own output", async (_, words, ending) => {
  const file = write(`own.${ending}`, "")
  for (const run of ["first", "second"]) expect((await huiwu(...words, file)).code, run).toBe(0)
  expect(readFileSync(file).length).toBeGreaterThan(100)
})

test.each(RELEASES)("a plan of release %s may be overwritten", async (release) => {
  copyFileSync(fileOf(release, "plan.json"), at("old.json"))
  expect((await huiwu(...seat, at("old.json"))).code).toBe(0)
})

test("a plan that a script has saved in its own way may be overwritten", async () => {
  const reversed = Object.fromEntries(Object.entries(JSON.parse(readFileSync(plan, "utf8"))).reverse())
  const file = write("resaved.json", `\ufeff${JSON.stringify(reversed)}`)
  expect((await huiwu(...seat, file)).code).toBe(0)
})

test("a plan may be changed in place, but not be printed over, even through a link", async () => {
  symlinkSync(plan, at("link.pdf"))
  expect((await huiwu(...print, at("link.pdf"))).code).toBe(2)
  copyFileSync(plan, at("in-place.json"))
  expect((await huiwu(...change.with(3, at("in-place.json")), at("in-place.json"))).code).toBe(0)
  expect(JSON.parse(readFileSync(at("in-place.json"), "utf8")).assignments).toHaveLength(1)
})

test("a workbook that somebody has edited is not printed over", async () => {
  const book = new ExcelJS.Workbook()
  book.creator = "Huiwu 会务"
  book.lastModifiedBy = "周海燕"
  book.addWorksheet("座次图")
  expect((await huiwu(...print, write("chart.xlsx", new Uint8Array(await book.xlsx.writeBuffer())))).code).toBe(2)
})

test("a bundle and a packed event are told from other archives", () => {
  const tar = (name: string): Buffer => {
    mkdirSync(at(name))
    return execFileSync("tar", ["-czf", "-", "-C", folder, name])
  }
  expect(["huiwu", "photos"].map((name) => isBundle(tar(name)))).toEqual([true, false])
  expect([PACKED_NAME, "a.json"].map((name) => isEventExport(writeZip([{ name, text: "{}" }])))).toEqual([true, false])
})

test("output may go to a device, and a folder or a missing one is refused in words", async () => {
  expect((await huiwu(...seat, "/dev/null")).code).toBe(0)
  for (const file of [folder, at("missing/plan.json")])
    expect(await huiwu(...seat, file)).toMatchObject({ code: 2, err: expect.stringContaining(file) })
})
