import { pinyin } from "pinyin-pro"
import { charactersOf, withOneDot, withoutSelectors } from "./characters"
import { folded } from "./folded"
import { surnameReadings } from "./surnames"

/**
 * The syllables of a name without tones, ü as v. With `surname`, the first characters are read as a surname (单 shàn).
 */
function syllables(name: string, surname: boolean): string[] {
  const clean = withoutSelectors(withOneDot(name)).replace(/[·\s]/gu, "")
  return pinyin(clean, {
    toneType: "none",
    type: "array",
    v: true,
    nonZh: "consecutive",
    surname: surname ? "head" : "off",
  }).map((syllable) => folded(syllable))
}

/** All ways to read a name: as a surname and as plain words, and with every other reading of its surname. */
function readings(name: string): string[][] {
  const plain = [syllables(name, true), syllables(name, false)]
  const [, ...given] = plain[1] ?? []
  const others = surnameReadings(charactersOf(name)[0] ?? "").map((surname) => [surname, ...given])
  const all = [...plain, ...others]
  return all.filter((reading, index) => all.findIndex((other) => other.join(" ") === reading.join(" ")) === index)
}

/** 欧阳志远 → ["oyzy"]. The surname reading comes first, with further entries when other readings differ. */
export const pinyinInitials = (name: string): string[] => [
  ...new Set(readings(name).map((reading) => reading.map((syllable) => syllable.charAt(0)).join(""))),
]

/** 欧阳志远 → ["ouyangzhiyuan"]. */
export const pinyinFull = (name: string): string[] => [...new Set(readings(name).map((reading) => reading.join("")))]

/**
 * The search key of a name: the name, its initials and its full spellings, one per line. Made on the server, so that
 * browsers can search without the pinyin dictionary (`matchesKey` of search.ts).
 */
export const searchKeyOf = (name: string): string =>
  [folded(name), ...pinyinInitials(name), ...pinyinFull(name)].join("\n")
