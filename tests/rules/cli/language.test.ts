import { expect, test } from "vitest"
import { normaliseLanguage } from "@/lib/cli/language"
import { commands, main } from "@/lib/cli/main"
import { commandOf } from "@/tests/support/command"

test.each([
  ["demo --language en --port 1", "demo --port 1 --lang en"],
  ["--language=en-GB names sort", "names sort --lang en"],
  ["due --language zh", "due --lang zh-CN"],
  ["due --lang en", "due --lang en"],
])("%s is read as %s", (given, read) => {
  expect(normaliseLanguage(given.split(" ")).join(" ")).toBe(read)
})

test("a command speaks English when asked, Chinese otherwise, and refuses an unknown language", async () => {
  const huiwu = commandOf(main)
  expect((await huiwu("conflicts", "missing.csv", "--language", "en")).err).toMatch(/^[A-Za-z]/)
  expect((await huiwu("conflicts", "missing.csv")).err).toMatch(/\p{Script=Han}/u)
  expect(await huiwu("conflicts", "--language", "fr")).toMatchObject({
    code: 2,
    err: expect.stringContaining("must be one of"),
  })
})

const HAN = /\p{Script=Han}/u

test.each([
  "help",
  "unknown",
  "restore",
  "audit",
  "names",
  "rostrum",
  "token",
  ...commands.map(({ name }) => `${name} --help`),
])("%s prints Chinese only without --language en", async (line) => {
  const huiwu = commandOf(main)
  const english = await huiwu(...line.split(" "), "--language", "en")
  const usual = await huiwu(...line.split(" "))
  expect(english.out + english.err).not.toMatch(HAN)
  expect(usual.out + usual.err).toMatch(HAN)
  expect(english.code).toBe(usual.code)
})

test.each([
  ["restore --data node_modules/会议", "node_modules/会议 lies inside"],
  ["restore --备份", "--备份"],
])("the English error of %s keeps what the user typed", async (line, kept) => {
  expect((await commandOf(main)(...line.split(" "), "--language", "en")).err).toContain(kept)
})
