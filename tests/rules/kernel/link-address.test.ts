import { expect, test } from "vitest"
import { parseLinkAddress } from "@/lib/kernel/link-address"

test.each([
  [" HTTPS://Huiwu.example.cn/ ", "https://huiwu.example.cn"],
  ["http：//10.0.0.8：3000", "http://10.0.0.8:3000"],
  ["huiwu.example.cn", null],
  ["ftp://huiwu.example.cn", null],
  ["https://example.cn/huiwu", null],
  ["https://user:password@example.cn", null],
  ["http://localhost:3000", null],
  ["http://127.0.0.1", null],
  ["http://[::1]", null],
  ["http://0.0.0.0:3000", null],
])("the address for phones %s is read as %s", (typed, origin) => {
  expect(parseLinkAddress(typed)).toBe(origin)
})
