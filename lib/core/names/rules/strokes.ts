import data from "../data/strokes.json"
import type { StrokeInfo, StrokeOverrides, Structure } from "../schema"
import { isHan } from "./han"

let known: Map<string, StrokeInfo> | undefined

/** Unpacks the table on first use: about 8,000 characters, a few milliseconds. */
function load(): Map<string, StrokeInfo> {
  const structures = new Map<string, Structure>()
  for (const char of data.structure.左右) structures.set(char, "side")
  for (const char of data.structure.上下) structures.set(char, "stack")
  for (const char of data.structure.整体) structures.set(char, "whole")
  const official = [...data.table]
  const sequences = data.strokes.split(",")
  const map = new Map<string, StrokeInfo>()
  for (const [index, char] of [...official, ...data.others].entries()) {
    const strokes = sequences[index]
    if (!strokes) continue
    const place = index < official.length ? index + 1 : null
    map.set(char, { count: strokes.length, strokes, structure: structures.get(char) ?? null, place })
  }
  return map
}

/**
 * The strokes of a Chinese character by 《通用规范汉字表》 and GF 2001-2001. Null when unknown; strokes
 * are never guessed. Strokes set by the office take precedence.
 */
export function strokesOf(char: string, overrides?: StrokeOverrides): StrokeInfo | null {
  known ??= load()
  // Compatibility characters are written like the character they stand for.
  const own = known.get(char) ?? known.get(char.normalize("NFC"))
  const override = overrides && Object.hasOwn(overrides, char) ? overrides[char] : undefined
  if (!override) return own ?? null
  return {
    count: override.strokes.length,
    strokes: override.strokes,
    structure: override.structure ?? own?.structure ?? null,
    place: own?.place ?? null,
  }
}

/** The Chinese characters with unknown strokes in these names, each once, in order of appearance. */
export function unknownCharacters(names: Iterable<string>, overrides?: StrokeOverrides): string[] {
  const unknown = new Set<string>()
  for (const name of names) {
    for (const char of name) if (isHan(char) && !strokesOf(char, overrides)) unknown.add(char)
  }
  return [...unknown]
}
