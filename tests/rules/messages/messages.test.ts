import { readdirSync, readFileSync } from "node:fs"
import path from "node:path"
import { IntlMessageFormat } from "intl-messageformat"
import { describe, expect, it } from "vitest"
import { EVEN_RULES, STROKE_RULES, STROKE_TIES, TWO_PERSON_RULES } from "@/lib/core/events/schema"
import { CATEGORIES, FIELD_NAMES, type FieldName, fieldOf } from "@/lib/core/people/schema/fields"
import { VENUES } from "@/lib/core/venues/rules/import/list"
import { LOCALES } from "@/lib/kernel/locale"
import { messagesOf } from "@/lib/platform/messages"
import { CARD_FORMATS, DOCUMENT_KINDS } from "@/lib/session/documents/schema"

const root = path.resolve(import.meta.dirname, "../../..")
/** The words all other languages are held against. */
const SOURCE = "zh-CN"
type Words = { [key: string]: string | Words }

const filesOf = (locale) => readdirSync(path.join(root, "messages", locale), { recursive: true }).sort()
const namespaces = filesOf(SOURCE).filter((file) => file.endsWith(".json"))
const read = (locale: string, file: string): Words =>
  JSON.parse(readFileSync(path.join(root, "messages", locale, file), "utf8"))
const flat = (words: Words, prefix = ""): [string, string][] =>
  Object.entries(words).flatMap(([key, value]) =>
    typeof value === "string" ? [[prefix + key, value] as [string, string]] : flat(value, `${prefix}${key}.`),
  )

function sources(folder: string): string[] {
  return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = `${folder}/${entry.name}`
    if (entry.isDirectory()) return name === "lib/generated" ? [] : sources(name)
    return /\.tsx?$/.test(entry.name) ? [name] : []
  })
}
const code = ["app", "components", "lib"]
  .flatMap(sources)
  .map((file) => ({ file, text: readFileSync(path.join(root, file), "utf8") }))

type Part = { value?: string; type: number; options?: Record<string, { value: Part[] }>; children?: Part[] }
const LITERAL = 0
const POUND = 7

/** The arguments a message takes, also inside its plural and select branches. */
function argumentsIn(parts: readonly Part[]): string[] {
  return parts.flatMap((part) => [
    ...(part.type === LITERAL || part.type === POUND ? [] : [part.value ?? ""]),
    ...Object.values(part.options ?? {}).flatMap((option) => argumentsIn(option.value)),
    ...argumentsIn(part.children ?? []),
  ])
}
const argumentsOf = (message: string, locale: string): string[] =>
  [...new Set(argumentsIn(new IntlMessageFormat(message, locale).getAst() as Part[]))].sort()

const CUSTOMS = [
  ["evenRule", EVEN_RULES],
  ["twoPersonRule", TWO_PERSON_RULES],
  ["strokeRule", STROKE_RULES],
  ["strokeTie", STROKE_TIES],
] as const
const choicesOf = (name: FieldName): readonly string[] =>
  fieldOf(name).coded ? (fieldOf(name).choices ?? []).filter((choice) => choice !== "") : []

const others = LOCALES.filter((locale) => locale !== SOURCE)

it("every language has a folder of words, and every folder is a language", () => {
  const folders = readdirSync(path.join(root, "messages"), { withFileTypes: true }).filter((one) => one.isDirectory())
  expect(folders.map(({ name }) => name).sort()).toEqual([...LOCALES].sort())
  for (const locale of others) {
    expect(filesOf(locale)).toEqual(filesOf(SOURCE))
  }
})

describe.each(others.flatMap((locale) => namespaces.map((file) => [locale, file] as const)))(
  "%s/%s",
  (locale, file) => {
    const chinese = new Map(flat(read(SOURCE, file)))
    const translated = new Map(flat(read(locale, file)))

    it("has the same keys as the Chinese", () => {
      expect([...translated.keys()].sort()).toEqual([...chinese.keys()].sort())
    })

    it("is well-formed, not empty, and takes the same arguments as the Chinese", () => {
      const faults = [...chinese].flatMap(([key, words]) => {
        const other = translated.get(key) ?? ""
        if (!words.trim() || !other.trim()) return [`${key}: empty`]
        try {
          const inChinese = argumentsOf(words, SOURCE).join()
          const inOther = argumentsOf(other, locale).join()
          return inChinese === inOther ? [] : [`${key}: {${inChinese}} / {${inOther}}`]
        } catch (error) {
          return [`${key}: ${(error as Error).message}`]
        }
      })
      expect(faults).toEqual([])
    })
  },
)

it.each([
  ["a person's fields", "people", FIELD_NAMES.flatMap((name) => choicesOf(name).map((choice) => `${name}.${choice}`))],
  ["customs", "events", CUSTOMS.flatMap(([name, values]) => values.map((value) => `customs.${name}.${value}`))],
  ["the example of each even rule", "events", EVEN_RULES.map((rule) => `customs.evenRule.example.${rule}`)],
  ["printed papers", "documents", DOCUMENT_KINDS.map((kind) => `kind.${kind}`)],
  ["formats of name cards", "documents", CARD_FORMATS.map((format) => `cards.hint.${format}`)],
  ["columns of a list of rooms", "venues", Object.keys(VENUES.columns).map((key) => `import.fields.${key}`)],
  ["categories a meeting is for", "meetings", CATEGORIES.map((category) => `scopes.CATEGORY.${category}`)],
  ["categories of people", "seating", CATEGORIES.map((category) => `category.${category}`)],
] as const)("codes that come from data have words: %s", (_, namespace, keys) => {
  const known = new Set(flat(messagesOf(SOURCE)[namespace] as Words).map(([key]) => key))
  expect(keys.length).toBeGreaterThan(0)
  expect(keys.filter((key) => !known.has(key))).toEqual([])
})

it("every refusal has words", () => {
  const words = new Set(flat(messagesOf(SOURCE).refusals as Words).map(([key]) => key))
  // The steps of an explained order of names and the reasons of dispatch are codes as well, but no refusals.
  const asked = code
    .filter(({ file }) => file !== "lib/core/names/schema.ts" && !file.startsWith("lib/cars/dispatch/"))
    .flatMap(({ file, text }) =>
      [
        ...text.matchAll(/refuse\(\{\s*code:\s*"([a-z_0-9]+)"/g),
        ...text.matchAll(/readonly code: "([a-z_0-9]+)"/g),
      ].map((match) => `${file}: ${match[1]}`),
    )
  expect(asked.length).toBeGreaterThan(30)
  expect([...new Set(asked)].filter((line) => !words.has(line.split(": ")[1] ?? ""))).toEqual([])
})
