// The files of a delegate's page, which is written without the framework (docs/decisions/049). They lie in public/own, in
// folders named by their contents, so that phones may keep them for ever.
import { createHash } from "node:crypto"
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import cascadeLayers from "@csstools/postcss-cascade-layers"
import tailwind from "@tailwindcss/postcss"
import postcss from "postcss"

/** Where the page's classes are used, seen from app/globals.css. */
const SOURCES = ["./p", "../components/itinerary", "../components/ui/badge.tsx", "../components/ui/panel.tsx"]

async function styles(from) {
  const only = ['@import "tailwindcss" source(none);', ...SOURCES.map((source) => `@source "${source}";`)].join("\n")
  const text = readFileSync(from, "utf8").replace('@import "tailwindcss";', only)
  return (await postcss([tailwind({ optimize: true }), cascadeLayers()]).process(text, { from })).css
}

/** Writes the files, and their addresses into lib/generated/own-page.ts. `at` resolves a path from the product's root. */
export async function writeOwnPageFiles(at) {
  const write = (files) => {
    const hash = Object.values(files).reduce((sum, content) => sum.update(content), createHash("sha256"))
    const folder = `/own/${hash.digest("hex").slice(0, 12)}`
    mkdirSync(at(`public${folder}`), { recursive: true })
    for (const [name, content] of Object.entries(files)) writeFileSync(at(`public${folder}/${name}`), content)
    return folder
  }
  const rare = readdirSync(at("app/fonts")).filter((name) => name.startsWith("rare"))
  const fonts = write(Object.fromEntries(rare.map((name) => [name, readFileSync(at(`app/fonts/${name}`))])))
  const page = write({
    "page.css": await styles(at("app/globals.css")),
    "page.js": readFileSync(at("app/p/script.js")),
  })
  const addresses = { styles: `${page}/page.css`, script: `${page}/page.js`, rareFont: `${fonts}/rare.css` }
  writeFileSync(at("lib/generated/own-page.ts"), `export const OWN_PAGE_FILES = ${JSON.stringify(addresses)}\n`)
}
