import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { commands, main } from "@/lib/cli/main"
import { commandOf } from "@/tests/support/command"

const huiwu = commandOf(main)

test.each(commands.map(({ name }) => name))("huiwu %s answers --help and -h with its own usage", async (name) => {
  const help = await huiwu(name, "--help")
  expect(help).toEqual({ code: 0, out: expect.stringContaining(`huiwu ${name} `), err: "" })
  expect(await huiwu(name, "anything", "-h")).toEqual(help)
})

test("a command's help explains its own options and no others", async () => {
  const { out } = await huiwu("restore", "--help")
  expect([...out.matchAll(/^ {2}(--\S+)/gm)].map(([, flag]) => flag)).toEqual([
    "--data",
    "--key",
    "--plain",
    "--no-copy",
  ])
})

test("huiwu --version prints the version of the package", async () => {
  const { version } = JSON.parse(readFileSync("package.json", "utf8"))
  expect(await huiwu("--version")).toEqual({ code: 0, out: version, err: "" })
})
