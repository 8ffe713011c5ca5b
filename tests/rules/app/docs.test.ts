import { existsSync, readdirSync, readFileSync } from "node:fs"
import path from "node:path"
import { expect, test } from "vitest"
import { NOUN_FOLDERS } from "@/tests/support/architecture/place"

const root = path.resolve(import.meta.dirname, "../../..")
const read = (page: string): string => readFileSync(path.join(root, page), "utf8")
const listFiles = (folder: string, pattern: RegExp): string[] =>
  readdirSync(path.join(root, folder), { recursive: true, encoding: "utf8" })
    .map((file) => `${folder}/${file.replaceAll(path.sep, "/")}`)
    .filter((file) => pattern.test(file))
const DOCS = listFiles("docs", /\.md$/)
const PAGES = [
  "README.md",
  "README.zh-CN.md",
  "CONTRIBUTING.md",
  "SECURITY.md",
  "tests/README.md",
  ...listFiles("deploy", /\.md$/),
  ...DOCS,
]
const RELATIVE_LINK = /\]\((?!\w+:)([^)\s]+)\)/g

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
  const links = inPages(RELATIVE_LINK)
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

test("the index links every page outside the manual, and the manual's contents in both languages", () => {
  const index = "docs/README.md"
  const linked = [...read(index).matchAll(RELATIVE_LINK)].map(
    ([, link = ""]) => path.posix.join("docs", link).split("#")[0],
  )
  const expected = DOCS.filter((page) => !page.startsWith("docs/manual/") || page.endsWith("/README.md"))
  expect(expected.filter((page) => page !== index && !linked.includes(page))).toEqual([])
})

/** Variables that the system, Next.js or Huiwu's own launcher sets, and an operator does not. */
const INTERNAL_VARIABLES = [
  "HUIWU_COMMAND_LANGUAGE",
  "HUIWU_DEMO",
  "HUIWU_DIST",
  "HUIWU_DOCTOR_TRIAL",
  "HUIWU_KEY_FINGERPRINT",
  "HUIWU_LAUNCHER_PID",
  "HUIWU_ROOT",
  "HUIWU_TSCONFIG",
  "NEXT_PHASE",
  "NEXT_RUNTIME",
  "NODE_ENV",
  "PATH",
]
/** Settings that Node.js or proxy-from-env reads for Huiwu. */
const LIBRARY_SETTINGS = ["HTTPS_PROXY", "NODE_EXTRA_CA_CERTS", "NO_PROXY"]

test("both settings tables list exactly the environment variables that the code reads", () => {
  const sources = ["app", "components", "lib"].flatMap((folder) => listFiles(folder, /\.(?:tsx?|mjs)$/))
  const variables = [...sources, "bin/huiwu.mjs", "bin/load.mjs", "instrumentation.ts", "proxy.ts"]
    .filter((file) => !file.startsWith("lib/generated/") && file !== "lib/cli/removed-settings.ts")
    .flatMap((file) => read(file).match(/\bHUIWU_[A-Z_]+|(?<=\benv(?:\(\))?\.)[A-Z][A-Z_]+/g) ?? [])
    .filter((name) => !INTERNAL_VARIABLES.includes(name))
  const settings = [...new Set([...variables, ...LIBRARY_SETTINGS])].sort()
  for (const page of ["docs/operating/settings.md", "docs/operating/zh-CN/settings.md"]) {
    const firstCells = read(page).match(/^\| `[^|]+/gm) ?? []
    expect(firstCells.flatMap((cell) => cell.match(/[A-Z_]+/g) ?? []).sort(), page).toEqual(settings)
  }
})
