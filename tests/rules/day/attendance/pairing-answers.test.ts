import { afterEach, expect, test, vi } from "vitest"
import { pairBrowser } from "@/components/day/check-in/server"
import type { DoorSession } from "@/components/day/check-in/session"

afterEach(() => vi.unstubAllGlobals())

test("pairing a door's device blames the network only when no answer came", async () => {
  const untouched = {} as DoorSession
  vi.stubGlobal("fetch", () => Promise.reject(new TypeError("Failed to fetch")))
  expect(await pairBrowser(untouched, "123456")).toBe("unreachable")
  vi.stubGlobal("fetch", async () => new Response(null, { status: 500 }))
  expect(await pairBrowser(untouched, "123456")).toBe("failed")
})
