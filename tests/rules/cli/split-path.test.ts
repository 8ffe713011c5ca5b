import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { options } from "@/lib/cli/options"

test("a data directory that the shell has split is refused, and the same path in quotes is not", () => {
  const data = mkdtempSync(path.join(tmpdir(), "会议 数据 "))
  onTestFinished(() => rmSync(data, { recursive: true }))
  expect(() => options(["--data", ...data.split(" "), "--force"])).toThrow(`--data "${data}"`)
  expect(options(["--data", data, "backup.huiwu"])).toMatchObject({ data, rest: ["backup.huiwu"] })
})
