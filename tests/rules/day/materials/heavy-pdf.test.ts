import { afterEach, expect, test } from "vitest"
import { PDF_WORK, withPdf } from "@/lib/platform/pdf/engine"
import { drawPdfPage } from "@/lib/platform/pdf/read"
import { plainPdf } from "@/tests/support/plain-pdf"

const USUAL = { ...PDF_WORK }
afterEach(() => void Object.assign(PDF_WORK, USUAL))

test.each([
  ["time", { seconds: 0.001 }],
  ["memory", { memoryMb: 20 }],
])("a page that needs more %s than is allowed is given up, and the next one is drawn", async (_, limit) => {
  const pdf = plainPdf(["工作报告"])
  Object.assign(PDF_WORK, limit)
  expect(await drawPdfPage(pdf, 1)).toBe("too_heavy")
  Object.assign(PDF_WORK, USUAL)
  expect(await drawPdfPage(pdf, 1)).toMatchObject({ height: 1754 })
})

test("work that a busy machine has kept waiting beyond the limit begins again, and finishes", async () => {
  Object.assign(PDF_WORK, { seconds: 2 })
  let tries = 0
  const result = await withPdf(plainPdf(["工作报告"]), (engine, document) => {
    // Waits without using the processor.
    if (++tries === 1) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000)
    return { pages: engine.FPDF_GetPageCount(document) }
  })
  expect(result).toEqual({ pages: 1 })
  expect(tries).toBeGreaterThan(1)
})
