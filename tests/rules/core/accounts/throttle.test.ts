import { describe, expect, it } from "vitest"
import { deviceOf } from "@/lib/core/accounts/rules/device"
import { knownDevice, rememberDevice } from "@/lib/core/accounts/rules/known-device"
import { isRecorded, networkOf } from "@/lib/core/accounts/rules/throttle"

describe("who shares an address", () => {
  it.each([
    ["10.0.0.9", "10.0.0.9"],
    [null, "unknown"],
    ["2001:db8:1:2:3:4:5:6", "2001:db8:1:2::/64"],
    ["2001:0DB8::1", "2001:db8:0:0::/64"],
    ["2001:db8::2:0:0:0:1", "2001:db8:0:2::/64"],
    ["::1", "0:0:0:0::/64"],
    ["fe80::1%eth0", "fe80:0:0:0::/64"],
  ])("%s → %s", (address, network) => expect(networkOf(address)).toBe(network))
})

describe("a browser", () => {
  const key = Buffer.alloc(32, 7)
  const FRESH = "0123456789abcdef"

  it("is known by the accounts that signed in with it, and by no other", () => {
    const first = rememberDevice("", "zhou", key, FRESH)
    const both = rememberDevice(first, "chen", key, FRESH)
    const id = knownDevice(first, "zhou", key)
    expect(id).toMatch(/^[\w-]{16}$/)
    expect(knownDevice(both, "zhou", key)).toBe(id)
    expect(knownDevice(both, "chen", key)).toBe(id)
    expect(knownDevice(both, "li", key)).toBeNull()
    expect(knownDevice(first, "zhou", Buffer.alloc(32, 8))).toBeNull()
    expect(rememberDevice(both, "chen", key, FRESH).split(".")).toHaveLength(3)
  })

  it.each(["", ".", "x.y", "a".repeat(16)])("%o is none", (cookie) => {
    expect(knownDevice(cookie, "zhou", key)).toBeNull()
    expect(knownDevice(rememberDevice(cookie, "zhou", key, FRESH), "zhou", key)).not.toBeNull()
  })

  it("is remembered for eight accounts", () => {
    let cookie = ""
    for (let n = 0; n < 20; n++) cookie = rememberDevice(cookie, `user${n}`, key, FRESH)
    expect(knownDevice(cookie, "user12", key)).not.toBeNull()
    expect(knownDevice(cookie, "user11", key)).toBeNull()
  })

  it.each([
    ["Mozilla/5.0 (Windows NT 10.0) AppleWebKit/537.36 Chrome/120.0 Safari/537.36 Edg/120.0", "Edge · Windows"],
    ["Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 Chrome/120.0 Mobile MicroMessenger/8.0", "WeChat · Android"],
    ["Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X) Version/17.0 Safari/604.1", "Safari · iPhone"],
    ["curl/8.0", ""],
  ])("%s is called %s", (agent, name) => expect(deviceOf(agent)).toBe(name))
})

it("failures of a flood are recorded by round numbers", () => {
  const recorded = Array.from({ length: 1200 }, (_, n) => n + 1).filter((failures) => isRecorded(failures, 3))
  expect(recorded).toEqual([1, 2, 3, 10, 100, 1000])
})
