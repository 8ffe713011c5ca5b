import { existsSync } from "node:fs"
import { printFontFiles } from "@/lib/platform/fonts"
import { englishDetail } from "@/lib/platform/operator-language"
import { bad, type Finding, failure, fine } from "./finding"

const TEXT = "会务Huiwu"

/** Both engines are loaded only here, because failing to load is what is looked for. */
async function printAndRead(): Promise<Finding> {
  let pdf: Buffer
  try {
    pdf = (await import("@/lib/platform/typst")).renderPdf("test-page", TEXT, { tags: false })
  } catch (error) {
    const needed = process.platform === "win32" ? "Microsoft Visual C++ Redistributable" : "npm ci"
    return failure(
      error,
      `无法生成 PDF，请检查安装（${needed}）`,
      `no PDF can be made; check the installation (${needed})`,
    )
  }
  try {
    const read = await (await import("@/lib/platform/pdf/read")).pdfTexts(pdf, 1)
    if (typeof read === "string" || read.texts[0]?.replace(/\s/g, "") !== TEXT) throw new Error(JSON.stringify(read))
    return fine("测试页已生成 PDF 并正确读回", "a test page was printed to PDF and read back")
  } catch (error) {
    return failure(error, "无法读取 PDF", "a PDF cannot be read back, so uploads and papers on phones will fail")
  }
}

export async function checkPrinting(): Promise<Finding[]> {
  const missing = printFontFiles().filter((file) => !existsSync(file))
  return missing.length === 0
    ? [fine("印刷字体齐全", "all print fonts are there"), await printAndRead()]
    : missing.map((file) =>
        bad(`缺少印刷字体 ${file}`, `print font missing: npm ci, or correct HUIWU_FONTS${englishDetail(` (${file})`)}`),
      )
}
