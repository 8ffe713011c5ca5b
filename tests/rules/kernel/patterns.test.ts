import { readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { parseSync } from "oxc-parser"
import { expect, test } from "vitest"
import { readSources } from "@/tests/support/architecture/scan"

/** Files whose patterns read short texts only, and why these are short. */
const SHORT: Readonly<Record<string, string>> = {
  "lib/platform/base-url.ts": "a setting of the operator",
  "lib/platform/env.ts": "a setting of the operator",
  "lib/platform/join-pdf.ts": "the dictionaries that Typst writes, whose brackets are closed",
  "lib/logistics/buses/rules/read-arrival.ts": "200 characters",
  "lib/logistics/lodging/rules/import/guests.ts": "400 characters",
  "lib/core/venues/rules/find-seats.ts": "100 characters",
  "lib/core/meetings/rules/import/time-first.ts": "200 characters",
}

const root = fileURLToPath(new URL("../../..", import.meta.url))

type Pattern = { file: string; pattern: string; flags: string }

function patternsOf(file: string): Pattern[] {
  const found: Pattern[] = []
  const { program } = parseSync(file, readFileSync(`${root}/${file}`, "utf8"))
  JSON.stringify(program, (key, value) => {
    if (key === "regex" && value) found.push({ file, ...(value as { pattern: string; flags: string }) })
    return key === "value" && typeof value === "bigint" ? null : value
  })
  return found
}

const timeOf = (pattern: RegExp, text: string): number => {
  const start = performance.now()
  text.replace(pattern, "")
  return performance.now() - start
}

/** The sign whose repetition this pattern reads again from every place. Undefined when there is none. */
function slowSign({ pattern, flags }: Pattern): string | undefined {
  const everywhere = new RegExp(pattern, flags.includes("g") ? flags : `${flags}g`)
  const own = pattern.replace(/\\[a-zA-Z](?:\{[^{}]*\})?|[\^$*+?{}|\\]/g, "")
  const signs = new Set([" ", "0", "a", "会", "(", ...Array.from(own).slice(0, 40)])
  return [...signs].find((sign) =>
    [500, 4000].some((length) => {
      const text = `x${sign.repeat(length)}\u0001`
      // 4,000 characters take less than a tenth of a millisecond, and 8 million steps take many.
      return [1, 2, 3, 4, 5].every(() => timeOf(everywhere, text) > 3)
    }),
  )
}

test("no pattern reads a long run of the same sign again from each of its places", () => {
  const files = [...readSources(root, ["lib"]).keys()].filter((file) => !/\/(?:data|generated|cli)\//.test(file))
  const all = files.filter((file) => !(file in SHORT)).flatMap(patternsOf)
  expect(all.length).toBeGreaterThan(300)
  const slow = all.flatMap((one) => {
    const sign = slowSign(one)
    return sign === undefined ? [] : [`${one.file} /${one.pattern}/ ${JSON.stringify(sign)}`]
  })
  expect(slow).toEqual([])
})
