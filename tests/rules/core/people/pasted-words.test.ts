import { expect, test } from "vitest"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"

test("a meeting's form takes an unknown post, and names the words that it does not take", () => {
  const { names, unread } = readPastedNames("孙桂香 石桥镇 种植大户\n何立秋 财政局 局长 下午到")
  expect(names.map(({ post }) => post)).toEqual(["种植大户", "局长"])
  expect(unread).toEqual(["下午到"])
})
