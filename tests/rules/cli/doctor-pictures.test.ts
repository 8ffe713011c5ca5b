import { afterEach, expect, it, vi } from "vitest"
import { checkPictures } from "@/lib/cli/doctor/pictures"

afterEach(() => vi.doUnmock("sharp"))

it("the doctor passes a processor on which sharp works", async () => {
  expect(await checkPictures()).toMatchObject({ ok: true })
})

it("the doctor fails, and names the processor level, when sharp refuses to load", async () => {
  vi.doMock("sharp", () => {
    throw new Error("Prebuilt binaries for Linux x64 require v2 microarchitecture")
  })
  expect(await checkPictures()).toMatchObject({ ok: false, en: expect.stringContaining("x86-64-v2") })
})
