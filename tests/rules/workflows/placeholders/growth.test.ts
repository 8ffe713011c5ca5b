import { expect, test } from "vitest"
import { growsTooFast } from "@/tests/support/growth"
import { PASTE_READERS, pastedText, SHAPES } from "@/tests/support/paste-readers"
import { ALL_ROUNDS } from "@/tests/support/rounds"

/** CI gives these a line of the whole limit each, and lets all shapes share the short lines. The drill tries every shape both ways. */
const USUAL = ["digits", "spaces", "particles", "punctuation", "spacedNames"]
const PIECES = Object.values(SHAPES)
const mixed = (n: number): string => PIECES[Math.floor(n / 20) % PIECES.length](n)

test.each(Object.entries(PASTE_READERS))(
  "the reader of %s does linear work up to its limit, on one long line and on many short ones",
  (_, { characters, lines, read }) => {
    const long = (ALL_ROUNDS ? Object.keys(SHAPES) : USUAL).map((shape) => [shape, SHAPES[shape], false] as const)
    const many = Object.entries(ALL_ROUNDS ? SHAPES : { mixed }).map(([shape, piece]) => [shape, piece, true] as const)
    const tooFast = [...long, ...many].filter(([, piece, isMany]) =>
      growsTooFast((size) => read(pastedText(piece, size, isMany ? (lines * size) / characters : 1)), characters / 4),
    )
    expect(tooFast.map(([shape, , isMany]) => `${shape} in ${isMany ? "many lines" : "one line"}`)).toEqual([])
  },
  ALL_ROUNDS ? 900_000 : 180_000,
)
