import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import type Axe from "axe-core"
import type { Page } from "playwright-core"
import { expect } from "vitest"
import { ALL_ROUNDS } from "./rounds"

const SOURCE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8")

declare const window: { axe: typeof Axe; rulesOfLayout?: Axe.Rule[]; toMeasure?: Set<Element> }

/**
 * Runs in the page. Two rules measure the layout and take most of axe's time. They are given the first `alike` elements of each kind:
 * those with the same tag, class, style and state as each other, under parents that are alike too. All
 * other rules see every element.
 */
async function violationsOf({ exclude, alike }: { exclude: string[]; alike: number }): Promise<Axe.Result[]> {
  const { axe } = window
  window.rulesOfLayout ??= ["color-contrast", "target-size"].map((id) => {
    const { matches } = Reflect.get(axe, "_audit").rules.find((rule: Axe.Rule) => rule.id === id)
    return { id, matches: (node: Element, ...rest: unknown[]) => window.toMeasure?.has(node) && matches(node, ...rest) }
  })
  axe.configure({ rules: window.rulesOfLayout })

  const kinds = new Map<string, { id: number; count: number }>()
  window.toMeasure = new Set()
  const visit = (element: Element, parentKind: number): void => {
    const looks = [...element.attributes]
      .filter(({ name }) =>
        /^(?:class|style|role|type|hidden|disabled|open|fill|aria-(?!label|describedby|controls)|data-)/.test(name),
      )
      .map(({ name, value }) => (name.startsWith("data-") && /\d/.test(value) ? name : name + value))
    const hasText = [...element.childNodes].some(({ nodeType, textContent }) => nodeType === 3 && textContent?.trim())
    const key = [parentKind, element.tagName, hasText, element.matches(":hover, :focus"), ...looks].join()
    const kind = kinds.get(key) ?? { id: kinds.size, count: 0 }
    kinds.set(key, kind)
    if (kind.count++ < alike) window.toMeasure?.add(element)
    for (const child of element.children) visit(child, kind.id)
  }
  visit(document.documentElement, -1)

  const options: Axe.RunOptions = {
    runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    rules: { "document-title": { enabled: false } },
    // What passes need not be described, and none of these rules reads the style sheets: half the time.
    resultTypes: ["violations"],
    preload: { assets: ["media"] },
  }
  return (await axe.run({ exclude: exclude.map((selector) => [selector]) }, options)).violations
}

/** Holds the page against WCAG 2.2 AA with axe; fails with each rule, element and reason. */
export async function axe(page: Page, { exclude = [] }: { exclude?: string[] } = {}): Promise<void> {
  // A page that is renewed gets its title apart from the rest, and may be without one for a moment. So this waits for it.
  await page.waitForFunction(() => document.title.trim() !== "")
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(SOURCE)
  const violations = await page.evaluate(violationsOf, { exclude, alike: ALL_ROUNDS ? 1e9 : 3 })
  const words = violations.map(
    ({ id, impact, help, nodes }) =>
      `${id} (${impact}): ${help}\n${nodes.map((node) => `  ${node.target.join(" ")}\n    ${node.failureSummary ?? ""}`).join("\n")}`,
  )
  expect.soft(words, `axe on ${page.url()}`).toEqual([])
}
