import { withoutSelectors } from "./characters"

/** The characters a font contains. */
export type Coverage = { has(codePoint: number): boolean }

/** The characters of `text` that the fonts lack, each once. They would be printed as a box or not at all. */
export function missingGlyphs(text: string, coverage: Coverage): string[] {
  const missing = new Set<string>()
  // Fonts draw a character without the form that a selector asks for when they lack it.
  for (const char of withoutSelectors(text)) {
    if (/\s/u.test(char)) continue
    // Where a font lacks a compatibility character, the character it stands for is drawn, which looks the same.
    const drawn = [char, char.normalize("NFC")].some((form) => coverage.has(form.codePointAt(0) ?? 0))
    if (!drawn) missing.add(char)
  }
  return [...missing]
}
