import { readdirSync, readFileSync } from "node:fs"
import { transformSync } from "esbuild"
import { expect, test } from "vitest"
import { OWN_PAGE_FILES } from "@/lib/generated/own-page"

const NAMED = JSON.parse(readFileSync("package.json", "utf8")).browserslist.map((browser) => browser.replace(" ", ""))

/** All named browsers parse these. The compiler would rewrite them for the newest Unicode tables, and for a bug in calls with spread arguments. */
const supported = { "regexp-unicode-property-escapes": true, "optional-chain": true }

/** A script parses in these browsers if the compiler finds nothing to rewrite for them. */
function parses(code, browsers) {
  // Patterns are also built from strings, which no compiler looks into.
  const lookBehind = /\(\?<[=!]/.test(code) ? "\n;/(?<=a)b/.test(c)" : ""
  const compiled = (target) => transformSync(code + lookBehind, { target, supported, minifyWhitespace: true }).code
  return compiled(browsers) === compiled("esnext")
}

test("syntax that is too new is noticed", () => {
  expect(parses("class A { static { b() } }", ["chrome90"])).toBe(false)
  expect(parses('new RegExp("(?<!a)b")', ["safari16.3"])).toBe(false)
  expect(parses('new RegExp("(?<!a)b")', ["safari16.4"])).toBe(true)
})

test("the browsers that package.json names can parse every script of the build", () => {
  const scripts = [".next/static", "public"]
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((file) => `${folder}/${file}`))
    .filter((file) => file.endsWith(".js"))
  expect(scripts.length).toBeGreaterThan(100)
  expect(scripts.filter((file) => !parses(readFileSync(file, "utf8"), NAMED))).toEqual([])
})

test("the script of a participant's page parses in Safari 14.1 too", () => {
  expect(parses(readFileSync(`public${OWN_PAGE_FILES.script}`, "utf8"), ["safari14.1"])).toBe(true)
})
