import { readdirSync } from "node:fs"
import path from "node:path"
import { describe, expect, it } from "vitest"
import { fitsScreen, helpAddress, SCREENS } from "@/components/shell/help-address"
import { filesBelow } from "@/lib/cli/bundle/contents"
import { withoutAreas } from "@/lib/core/office/rules/manual"
import { englishPageFor, MANUAL_PAGES, manualPageNamed } from "@/lib/kernel/manual"
import { type MarkdownBlock, readMarkdown, type TextRun } from "@/lib/kernel/markdown"
import type { Words } from "@/lib/kernel/message-files"
import { readEnglishHelp, readManual, readManualPicture } from "@/lib/platform/manual-files"
import { messagesOf } from "@/lib/platform/messages"
import { labelsIn, MANUAL, manualSource, showsPicture } from "@/tests/support/manual"

const ROOT = path.join(MANUAL, "../..")
const FILES = ["README", ...MANUAL_PAGES]

const textsOf = (words: Words): string[] =>
  Object.values(words).flatMap((value) => (typeof value === "string" ? value : textsOf(value)))

/** A message as one kind of event shows it, with ×× for each argument. */
function asLabel(message: string, assembly: string): string {
  return message
    .replace(/\{assembly, select,((?: \w+ \{(?:[^{}]|\{\w+\})*\})+)\}/g, (_, branches: string) => {
      const found = [...branches.matchAll(/(\w+) \{((?:[^{}]|\{\w+\})*)\}/g)]
      return found.find(([, name]) => name === assembly || name === "other")?.[2] ?? ""
    })
    .replace(/\{\w+\}/g, "××")
}

function runsIn(block: MarkdownBlock): readonly TextRun[] {
  if ("items" in block) return block.items.flat()
  return "runs" in block ? block.runs : [{ text: block.text }]
}
const linksIn = (name: string): string[] =>
  readMarkdown(manualSource(name))
    .flatMap(runsIn)
    .flatMap(({ href }) => href ?? [])

it("reads headings, paragraphs, lists, links and pictures, and leaves HTML as text", () => {
  const source = "# 甲\r\n\r\n## 乙\n\n见[丙](c.md)<b>\n\n1. 丁\n2. 戊\n\n* 己\n\n![庚](pictures/a.png)\n"
  expect(readMarkdown(source)).toEqual([
    { kind: "title", text: "甲" },
    { kind: "heading", text: "乙" },
    { kind: "paragraph", runs: [{ text: "见" }, { text: "丙", href: "c.md" }, { text: "<b>" }] },
    { kind: "steps", items: [[{ text: "丁" }], [{ text: "戊" }]] },
    { kind: "bullets", items: [[{ text: "己" }]] },
    { kind: "picture", text: "庚", source: "pictures/a.png" },
  ])
})

describe("the pages of the manual", () => {
  const files = FILES.map((name) => `${name}.md`).sort()

  it("are the files of its folder, are all in its contents, and go into the bundle", () => {
    const found = readdirSync(MANUAL).filter((name) => name !== "pictures" && name !== "en")
    expect(found.sort()).toEqual(files)
    expect(new Set(linksIn("README"))).toEqual(new Set(MANUAL_PAGES.map((name) => `${name}.md`)))
    expect(filesBelow(ROOT, "docs/manual", new Set())).toEqual(
      expect.arrayContaining(files.map((name) => `docs/manual/${name}`)),
    )
  })

  it.each(MANUAL_PAGES)("%s says where to click, what will be seen and how to take it back", async (name) => {
    const blocks = await readManual(name)
    expect(blocks[0].kind).toBe("title")
    const headings = blocks.flatMap((block) => (block.kind === "heading" ? block.text : []))
    expect(headings).toEqual(["操作步骤", "显示内容", "撤销方法"])
    const pictures = blocks.flatMap((block) => (block.kind === "picture" ? block.source : []))
    expect([[], [`pictures/${name}.png`]]).toContainEqual(pictures)
  })

  it.each(FILES)("%s keeps to the Markdown that is shown, and links only to other pages", (name) => {
    const runs = readMarkdown(manualSource(name)).flatMap(runsIn)
    expect(runs.filter(({ text }) => /[\n#*_`<>|[\]\\~&]|^\s*(?:-|\d+\.) /.test(text))).toEqual([])
    expect(linksIn(name).filter((href) => !files.includes(href) || href === "README.md")).toEqual([])
  })

  it("quote only labels that are messages of the product, with ×× for an argument", () => {
    const messages = new Set(textsOf(messagesOf("zh-CN")).map((text) => asLabel(text, "congress")))
    const labels = FILES.flatMap((name) => labelsIn(name).map((label) => ({ name, label })))
    expect(labels.length).toBeGreaterThan(300)
    expect(labels.filter(({ label }) => !messages.has(label))).toEqual([])
  })

  it.each([
    [["cars", "veterans"], /用车|派车|调度员|机关车辆|老干部/, /^(car|veterans|rounds)/],
    [["veterans"], /老干部|走访/, /^(veterans|rounds)/],
    [["follow-up", "deputies"], /督办/, /^(follow-up|circular|minutes|suggestions|replies|deputy-record)/],
    [["logistics"], /住宿|用餐/, /^(lodging|buses|meals|costs|visits)/],
    [["duty"], /值班(?!、应急用车)/, /^duty/],
  ])("do not speak of %j while that is off, except on its own pages", async (off, words, own) => {
    const speaking = async (page, areas) =>
      withoutAreas(await readManual(page), areas, page)
        .flatMap(runsIn)
        .filter(({ text }) => words.test(text))
        .map(({ text }) => `${page}: ${text}`)
    const others = MANUAL_PAGES.filter((page) => !own.test(page))
    expect((await Promise.all(others.map((page) => speaking(page, off)))).flat()).toEqual([])
    const first = MANUAL_PAGES.find((page) => own.test(page))
    expect(await speaking(first, off)).not.toEqual([])
  })

  it.each(["README", "../operating", "today.md", "Today", "constructor", ""])("have none named %j", (name) => {
    expect(manualPageNamed(name)).toBeUndefined()
  })
})

describe("the English help", () => {
  const files = readdirSync(path.join(MANUAL, "en")).filter((file) => file !== "README.md" && file !== "pictures")
  const messages = new Set(textsOf(messagesOf("en")).map((text) => asLabel(text, "ordinary")))

  it("lists every page in its contents", () => {
    expect(linksIn("en/README").sort()).toEqual([...files].sort())
  })

  it.each(files)("%s is served, quotes real labels, links to English pages and has no Chinese", async (file) => {
    const name = path.basename(file, ".md")
    const source = manualSource(`en/${name}`)
    expect(await readEnglishHelp(englishPageFor(name))).toEqual(readMarkdown(source))
    const labels = [...source.matchAll(/“([^”]*)”/g)].map(([, label = ""]) => label)
    expect(labels.length).toBeGreaterThan(5)
    expect(labels.filter((label) => !messages.has(label))).toEqual([])
    expect(linksIn(`en/${name}`).filter((href) => !files.includes(href))).toEqual([])
    expect(source).not.toMatch(/\p{Script=Han}/u)
  })

  it.each(files)("%s uses only the Markdown that the help page renders", (file) => {
    const runs = readMarkdown(manualSource(`en/${path.basename(file, ".md")}`)).flatMap(runsIn)
    expect(runs.filter(({ text }) => /[#*_`<>|[\]]|^\d+\. /m.test(text))).toEqual([])
  })

  it.each(["meetings", "conflicts", "seating", "notices", "tasks"])("shows its own picture of %s", async (name) => {
    expect(showsPicture(name, "en/")).toBe(true)
    const picture = await readManualPicture(name, true)
    expect(picture?.length).toBeGreaterThan(10_000)
    expect(picture?.length).not.toBe((await readManualPicture(name, false))?.length)
  })

  it.each(["getting-started", "meetings", "conflicts", "seating", "notices", "tasks"])("keeps /help/%s", (name) => {
    expect(englishPageFor(name)).toBe(name)
  })

  it.each([
    ["/events/7", "getting-started"],
    ["/events/7/schedule", "meetings"],
    ["/events/7/print", "seating"],
    ["/events/7/publish", "notices"],
    ["/my-tasks", "tasks"],
    ["/rooms", "conflicts"],
    ["/events/7/schedule/import", "importing"],
    ["/events/7/attendance", "the-day"],
    ["/admin/accounts", "directory"],
    ["/cars", "optional-features"],
    ["/events/7/handbook", undefined],
  ])("explains %s on the page %s", (screen, page) => {
    expect(englishPageFor(path.basename(helpAddress(screen)))).toBe(page)
  })
})

describe("帮助", () => {
  const screens = readdirSync(path.join(ROOT, "app/(office)"), { recursive: true, encoding: "utf8" })
    .map((file) => `/${file.replaceAll(path.sep, "/")}`)
    .filter((file) => file.endsWith("/page.tsx") && !file.startsWith("/help/"))
    .map((file) => file.replace(/\/\([^)]*\)|\/page\.tsx$/g, ""))

  it("leads from every screen of the office to a page of the manual", () => {
    expect(screens.length).toBeGreaterThan(80)
    expect(screens.filter((screen) => helpAddress(screen) === "/help")).toEqual([])
  })

  it("has no pattern that decides for no screen", () => {
    const patterns = Object.keys(SCREENS)
    const deciding = screens.map((screen) => patterns.find((pattern) => fitsScreen(pattern, screen)))
    expect(patterns.filter((pattern) => !deciding.includes(pattern))).toEqual([])
  })

  it.each([
    ["/meetings/new", "/help/small-meeting"],
    ["/meetings/7", "/help/meeting-page"],
    ["/rooms/settings", "/help/settings"],
    ["/events/7/attendance/8", "/help/check-in"],
    ["/events/7/attendance/8/votes", "/help/votes"],
    ["/events/7/unheard-of", "/help"],
    ["/help/seats", "/help"],
  ])("leads from %s to %s", (screen, address) => {
    expect(helpAddress(screen)).toBe(address)
  })
})
