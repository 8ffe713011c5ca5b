import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname } from "node:path"
import { parse, TYPE } from "@formatjs/icu-messageformat-parser"
import { tsImport } from "tsx/esm/api"

const { gatherWords } = await tsImport("../lib/kernel/message-files.ts", import.meta.url)

const NUMBERS = new Set([TYPE.number, TYPE.plural])

/** The values a message takes and the type of each, also inside its plural and select branches. */
function valuesIn(parts, found = new Map()) {
  for (const part of parts) {
    if (part.type === TYPE.literal || part.type === TYPE.pound) continue
    const type = part.type === TYPE.tag ? "Tag" : NUMBERS.has(part.type) ? "number" : "Text"
    if (found.get(part.value) !== "number") found.set(part.value, type)
    for (const option of Object.values(part.options ?? {})) valuesIn(option.value, found)
    valuesIn(part.children ?? [], found)
  }
  return found
}

function takes(message) {
  const values = [...valuesIn(parse(message))].map(([name, type]) => `${JSON.stringify(name)}: ${type}`)
  return values.length > 0 ? `(values: { ${values.join("; ")} }) => void` : "() => void"
}

/** Each group of messages by its path ("tasks", "tasks.waiting"), with all keys below it. */
function groups(path, messages, found) {
  const lines = []
  for (const [key, message] of Object.entries(messages)) {
    if (typeof message === "string") lines.push([key, takes(message)])
    else for (const [below, type] of groups(`${path}.${key}`, message, found)) lines.push([`${key}.${below}`, type])
  }
  found.push([path, lines])
  return lines
}

/**
 * Declares what each message takes, from the Chinese words in `folder`: one flat list for each group, so that the compiler only
 * looks keys up. next-intl's own types work the keys out anew at each call, which takes minutes.
 */
export function writeMessageTypes(folder, file) {
  const found = []
  const names = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".json"))
  const words = gatherWords(names.map((name) => [name, JSON.parse(readFileSync(`${folder}/${name}`, "utf8"))]))
  for (const [namespace, messages] of Object.entries(words)) groups(namespace, messages, found)
  const lists = found.map(
    ([path, lines]) =>
      `  ${JSON.stringify(path)}: {\n${lines.map(([key, type]) => `    ${JSON.stringify(key)}: ${type}\n`).join("")}  }\n`,
  )
  const head =
    'import type { ReactNode } from "react"\n\ntype Text = string | number\ntype Tag = (inside: ReactNode) => ReactNode\n'
  const text = `${head}\nexport interface MessageValues {\n${lists.join("")}}\n`
  // A file that is written anew looks as if the last build were out of date.
  if (existsSync(file) && readFileSync(file, "utf8") === text) return
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}
