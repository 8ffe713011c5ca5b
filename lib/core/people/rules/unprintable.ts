import { missingGlyphs } from "@/lib/core/names/rules/glyphs"

/** Characters that every print font has, so that the fonts are opened only for a list that has others. */
const COMMON = /[\u4e00-\u9fa5·\x20-\x7e]/gu

/** The characters in these names that the print fonts lack. */
export function unprintableIn(
  people: readonly { name: string }[],
  coverage: () => Parameters<typeof missingGlyphs>[1],
): string[] {
  const rare = people
    .map(({ name }) => name)
    .join("")
    .replace(COMMON, "")
  return rare === "" ? [] : missingGlyphs(rare, coverage())
}
