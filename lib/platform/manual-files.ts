import { existsSync } from "node:fs"
import { readFile } from "node:fs/promises"
import path from "node:path"
import { type EnglishPage, englishPageFor, type ManualPage, manualPageNamed } from "@/lib/kernel/manual"
import { type MarkdownBlock, readMarkdown } from "@/lib/kernel/markdown"
import { productRoot } from "./root"

const inManual = (file: string): string => path.join(productRoot(), "docs/manual", file)

/** A page of the manual, or without a name its list of contents. */
export const readManual = async (page?: ManualPage): Promise<MarkdownBlock[]> =>
  readMarkdown(await readFile(inManual(`${page ?? "README"}.md`), "utf8"))

/** A page of the English help, or without a name its list of contents. */
export const readEnglishHelp = async (page?: EnglishPage): Promise<MarkdownBlock[]> =>
  readMarkdown(await readFile(inManual(`en/${page ?? "README"}.md`), "utf8"))

/** The picture of a page, or null if it has none. The two manuals have pages of the same name. */
export async function readManualPicture(name: string, inEnglish: boolean): Promise<Uint8Array<ArrayBuffer> | null> {
  const page = inEnglish ? englishPageFor(name) : manualPageNamed(name)
  const file = inManual(`${inEnglish ? "en/" : ""}pictures/${page}.png`)
  return page && existsSync(file) ? new Uint8Array(await readFile(file)) : null
}
