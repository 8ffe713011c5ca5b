import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterEach, beforeEach, expect, test } from "vitest"
import { loadEnvFile } from "@/lib/cli/env-file"
import { main } from "@/lib/cli/main"
import { readEnv } from "@/lib/platform/env"
import { commandOf } from "@/tests/support/command"

const root = process.cwd()
const example = readFileSync(".env.example", "utf8")
const documented = readFileSync("docs/operating/settings.md", "utf8")
const huiwu = commandOf(main)
const real = process.env
let folder: string

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "huiwu-env-"))
  process.chdir(folder)
  process.env = {}
})
afterEach(() => {
  process.env = real
  process.chdir(root)
  rmSync(folder, { recursive: true })
})

function load(contents) {
  writeFileSync(".env", contents)
  loadEnvFile()
  const { HUIWU_ENV_FILE: _, ...settings } = process.env
  return settings
}

test.each([
  ["A=1\n\n# B=2\n  C = 3  ", { A: "1", C: "3" }],
  ["\ufeffA=1\r\nB='2'\r\n", { A: "1", B: "2" }],
  ["export A=1 # why", { A: "1" }],
  ["A=p#ss$word=", { A: "p#ss$word=" }],
  ['A="会务 # <a@example.cn>" # why', { A: "会务 # <a@example.cn>" }],
  ['A="D:\\new folder"', { A: "D:\\new folder" }],
  ['A="Events, Ltd" <a@example.org>\nB="2"', { A: '"Events, Ltd" <a@example.org>', B: "2" }],
  ['A="1\n2"', { A: "1\n2" }],
  ["A=\nB= # none\nC=1\nC=2", { C: "2" }],
])("reads %j", (text, settings) => expect(load(text)).toEqual(settings))

test.each([
  ["A=1\n\nDATABASE_URL postgresql://a:hidden@b/c", "line 3 "],
  ['A=1\nB="hidden\nC="3"', "line 2 "],
  [Buffer.from("\ufeffA=1", "utf16le"), "UTF-8"],
  [`A=${"1".repeat(70_000)}`, "64 kB"],
])("a command refuses faulty file %#, and neither takes nor prints a value", async (contents, cause) => {
  writeFileSync(".env", contents)
  const { code, err } = await huiwu("quorum", "--lang", "en")
  expect([code, err, process.env.A]).toEqual([2, expect.stringContaining(cause), undefined])
  expect(err).not.toContain("hidden")
})

test("the real environment wins, also with an empty value", () => {
  process.env = { A: "real", B: "" }
  expect(load("A=1\nB=2\nC=3")).toEqual({ A: "real", B: "", C: "3" })
})

test("HUIWU_ENV_FILE names another file, which must exist", () => {
  process.env.HUIWU_ENV_FILE = "other"
  expect(loadEnvFile).toThrow("ENOENT")
  writeFileSync("other", "B=2")
  expect(load("A=1")).toEqual({ B: "2" })
})

test("a folder named .env is ignored", () => {
  mkdirSync(".env")
  loadEnvFile()
  expect(process.env).toEqual({})
})

test.each([
  ["start", "smtp://localhost"],
  ["dev", "smtp://localhost"],
  ["demo", undefined],
  ["dev --demo", undefined],
])("huiwu %s has the mail server %s", async (line, server) => {
  writeFileSync(".env", "SMTP_URL=smtp://localhost")
  expect((await huiwu(...line.split(" "), "--port", "0")).code).toBe(2)
  expect([process.env.SMTP_URL, process.env.HUIWU_ENV_FILE]).toEqual([server, "off"])
})

test("tests do not read the file", () => {
  process.env = { ...real }
  expect(load("FROM_FILE=1").FROM_FILE).toBeUndefined()
})

test("the example sets nothing until it is edited", () => expect(load(example)).toEqual({}))

test("the example's settings are valid and documented", () => {
  const settings = load(example.replace(/^#(?=[A-Z])/gm, ""))
  expect(readEnv({ ...settings, NEXTAUTH_SECRET: "s".repeat(32) }).MAIL_FROM).toBe("Events <events@example.org>")
  expect(Object.keys(settings).filter((name) => !documented.includes(`\`${name}\``))).toEqual([])
})
