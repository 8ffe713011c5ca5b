import { afterEach, expect, test } from "vitest"
import { PDF_WORK } from "@/lib/platform/pdf/engine"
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
