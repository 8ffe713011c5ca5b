import { existsSync } from "node:fs"
import { readFile } from "node:fs/promises"
import path from "node:path"
import type { EnglishPage, ManualPage } from "@/lib/kernel/manual"
import { type MarkdownBlock, readMarkdown } from "@/lib/kernel/markdown"
import { productRoot } from "./root"

const inManual = (file: string): string => path.join(productRoot(), "docs/manual", file)
const pictureFile = (page: ManualPage): string => inManual(`pictures/${page}.png`)

/** A page of the manual, or without a name its list of contents. */
export const readManual = async (page?: ManualPage): Promise<MarkdownBlock[]> =>
  readMarkdown(await readFile(inManual(`${page ?? "README"}.md`), "utf8"))

/** A page of the English help, or without a name its list of contents. */
export const readEnglishHelp = async (page?: EnglishPage): Promise<MarkdownBlock[]> =>
  readMarkdown(await readFile(inManual(`en/${page ?? "README"}.md`), "utf8"))

export const hasManualPicture = (page: ManualPage): boolean => existsSync(pictureFile(page))

export const readManualPicture = async (page: ManualPage): Promise<Uint8Array<ArrayBuffer>> =>
  new Uint8Array(await readFile(pictureFile(page)))
