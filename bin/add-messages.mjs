// Adds words in every language at once: node bin/add-messages.mjs <namespace> '{"key.path":["中文","English"]}'
// The words stand in the order of the table in lib/kernel/locale.ts. A new namespace is named with its area: <area>/<namespace>.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { basename } from "node:path"
import { fileURLToPath } from "node:url"
import { register } from "tsx/esm/api"

register({ tsconfig: fileURLToPath(new URL("../tsconfig.json", import.meta.url)) })
const { LANGUAGES, LOCALES } = await import("../lib/kernel/locale.ts")

const [namespace, json] = process.argv.slice(2)
const names = JSON.stringify(LOCALES.map((locale) => LANGUAGES[locale].name))
if (!namespace || !json) throw new Error(`usage: add-messages.mjs <namespace> '{"key.path":${names}}'`)
const words = Object.entries(JSON.parse(json))
for (const [path, texts] of words)
  if (texts.length !== LOCALES.length) throw new Error(`${path}: ${texts.length} texts for ${LOCALES.length} languages`)
const known = readdirSync(new URL(`../messages/${LOCALES[0]}`, import.meta.url), { recursive: true })
const name = known.find((file) => basename(file) === `${namespace}.json`) ?? `${namespace}.json`
if (name === basename(name)) throw new Error(`there is no namespace ${namespace}: write <area>/${namespace} to make it`)
for (const [index, locale] of LOCALES.entries()) {
  const file = fileURLToPath(new URL(`../messages/${locale}/${name}`, import.meta.url))
  const messages = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {}
  for (const [path, texts] of words) {
    const keys = path.split(".")
    const last = keys.pop()
    let node = messages
    for (const key of keys) {
      node[key] ??= {}
      node = node[key]
    }
    node[last] = texts[index]
  }
  writeFileSync(file, `${JSON.stringify(messages, null, 2)}\n`)
}
