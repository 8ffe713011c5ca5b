import { spawnSync } from "node:child_process"
import { describe, expect, test } from "vitest"
import { run } from "@/lib/cli/names"
import { commandOf } from "@/tests/support/command"

const huiwu = commandOf(run)

describe("huiwu names why", () => {
  test.each([
    ["rule B, character by character", ["王毅", "王小洪"], ["王小洪排在王毅之前", "1. 第1字相同：“王”"]],
    ["rule A, the two-character name first", ["王小洪", "王毅", "--rule", "surname"], ["王毅排在王小洪之前"]],
    ["marks of lists do not count", ["李萌（女）", "余 萌"], ["李萌排在余萌之前", "第1笔“李”为横，“余”为撇"]],
    ["what the office states", ["𰻝一", "王一", "--strokes", "𰻝=11"], ["𰻝一排在王一之前"]],
    ["a compatibility character is written like its own", ["\uF90A一", "王一"], ["王一排在\uF90A一之前", "8画"]],
    ["in English", ["李萌", "余萌", "--lang", "en"], ["李萌 comes before 余萌"]],
  ])("%s", async (_, args, said) => {
    const { code, out, err } = await huiwu("why", ...args)
    expect([code, err]).toEqual([0, ""])
    for (const words of said) expect(out).toContain(words)
  })

  test("an unknown character: after the known ones in its place, and what is said of it is so", async () => {
    const near = await huiwu("why", "王𰻝", "王一")
    const both = await huiwu("why", "王𰻝", "王𰻞")
    expect(near.out).toContain("王一排在王𰻝之前")
    expect(near.out).toContain("“𰻝”笔画未知")
    expect(both.out).toContain("均未知")
  })

  test("sort puts an unknown character where why does", () => {
    const input = "王𰻝\n王一\n张三\n王\u200E丁\n"
    const { status, stdout, stderr } = spawnSync(process.execPath, ["bin/huiwu.mjs", "names", "sort"], { input })
    expect([status, stdout.toString()]).toEqual([1, "王一\n王\u200E丁\n王𰻝\n张三\n"])
    expect(stderr.toString()).toContain("王𰻝：笔画未知")
  })

  test("asks for strokes it does not know", async () => {
    const { code, err } = await huiwu("why", "𰻝一", "王一")
    expect(code).toBe(1)
    expect(err).toContain("𰻝")
  })

  test.each([
    [["why"]],
    [["why", "王一"]],
    [["why", "王一", "李一", "陈一"]],
    [["why", "王一", "（女）"]],
    [["who", "王一", "李一"]],
  ])("says how it is used: %j", async (args) => {
    const { code, err } = await huiwu(...args)
    expect(code).toBe(2)
    expect(err).toContain("huiwu names why")
  })
})
