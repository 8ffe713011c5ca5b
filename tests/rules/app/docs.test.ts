import { existsSync, readdirSync, readFileSync } from "node:fs"
import path from "node:path"
import { expect, test } from "vitest"
import { NOUN_FOLDERS } from "@/tests/support/architecture/place"

const root = path.resolve(import.meta.dirname, "../../..")
const read = (page: string): string => readFileSync(path.join(root, page), "utf8")
const docs = readdirSync(path.join(root, "docs"), { recursive: true, encoding: "utf8" })
const PAGES = [
  "README.md",
  "README.zh-CN.md",
  "CONTRIBUTING.md",
  "SECURITY.md",
  "tests/README.md",
  ...docs.filter((file) => file.endsWith(".md")).map((file) => `docs/${file}`),
]

/** The first group of each match, with its page. */
const inPages = (pattern: RegExp): { page: string; text: string }[] =>
  PAGES.flatMap((page) => [...read(page).matchAll(pattern)].map(([, text = ""]) => ({ page, text })))

/** The anchors that GitHub gives to the headings of a page. */
const anchorsOf = (page: string): string[] =>
  [...read(page).matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} -]/gu, "")
      .replaceAll(" ", "-"),
  )

test("docs/architecture.md has a line for every noun, under its area", () => {
  const areas = read("docs/architecture.md")
    .split(/^\*\*(?=[a-z-]+\*\*$)/m)
    .slice(1)
  const lines = areas.flatMap((text) =>
    [...text.matchAll(/^\* `([a-z-]+)`: /gm)].map(([, noun]) => [text.split("*")[0], noun]),
  )
  expect(lines.sort()).toEqual(NOUN_FOLDERS.map((folder) => [folder.split("/")[1], folder.split("/").at(-1)]).sort())
})

test("every relative link of the docs leads to a file, and to a heading if it names one", () => {
  const links = inPages(/\]\((?!\w+:)([^)\s]+)\)/g)
  const broken = links.filter(({ page, text }) => {
    const [file, anchor] = text.split("#")
    const target = file ? path.join(path.dirname(page), file) : page
    return !existsSync(path.join(root, target)) || (anchor !== undefined && !anchorsOf(target).includes(anchor))
  })
  expect(links.length).toBeGreaterThan(50)
  expect(broken).toEqual([])
})

test("every path that the docs name exists, unless it is a pattern or is generated", () => {
  const paths = inPages(
    /`((?:app|bin|components|deploy|docs|lib(?!\/generated)|messages|prisma|public|tests)\/[^`\s<*]*)`/g,
  )
  expect(paths.length).toBeGreaterThan(100)
  expect(paths.filter(({ text }) => !existsSync(path.join(root, text)))).toEqual([])
})
