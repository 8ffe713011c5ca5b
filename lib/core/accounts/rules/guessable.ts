import { isCommonWord } from "./common-words"

/** Rows of a keyboard, each with how far it stands to the right. */
const ROWS = [
  ["1234567890-=", 0],
  ["qwertyuiop[]", 0.5],
  ["asdfghjkl;'", 0.75],
  ["zxcvbnm,./", 1.25],
] as const
const KEYS = new Map(
  ROWS.flatMap(([keys, shift], row) => [...keys].map((key, column) => [key, { row, x: column + shift }] as const)),
)

/** Signs typed for letters: p@ssw0rd. */
const LETTERS: Readonly<Record<string, string>> = {
  "@": "a",
  "4": "a",
  "3": "e",
  "1": "i",
  "0": "o",
  $: "s",
  "5": "s",
  "7": "t",
}

const isNeighbour = (from: string, to: string): boolean => {
  const key = KEYS.get(from)
  const other = KEYS.get(to)
  return !!key && !!other && from !== to && Math.abs(key.row - other.row) <= 1 && Math.abs(key.x - other.x) <= 1
}
const stepOf = (from: string, to: string): number => (to.codePointAt(0) ?? 0) - (from.codePointAt(0) ?? 0)

/** Keys side by side (1qaz, qwert), letters or digits in order (abcd, 9876), or one sign again and again. */
function isRun(part: readonly string[]): boolean {
  const pairs = part.slice(1).map((to, index) => [part[index] ?? "", to] as const)
  const [first, second] = part
  const step = stepOf(first ?? "", second ?? "")
  return (
    (Math.abs(step) <= 1 && pairs.every(([from, to]) => stepOf(from, to) === step)) ||
    (part.length > 3 && pairs.every(([from, to]) => isNeighbour(from, to)))
  )
}

const YEAR_OR_DAY = /^(?:19|20)\d\d(?:(?:0?[1-9]|1[0-2])(?:0?[1-9]|[12]\d|3[01]))?$/

function isKnown(part: readonly string[], own: readonly string[]): boolean {
  const text = part.join("")
  if (isRun(part) || YEAR_OR_DAY.test(text) || own.includes(text)) return true
  if (part.length < 4) return false
  const letters = part.map((sign) => LETTERS[sign] ?? sign).join("")
  if (own.includes(letters)) return true
  return part.length <= LONGEST && /^[a-z]+$/.test(letters) && /[a-z]/.test(text) && isCommonWord(letters)
}

const LONGEST = 16
/** A part somebody would try costs as much as two signs nobody can foresee. */
const COST = 2

/**
 * How many unforeseeable signs a folded password is worth. Words people use, keyboard walks, sequences, years and days, what belongs
 * to the account (`own`, folded) and repetitions count as two, however long they are.
 */
export function worthOf(password: string, own: readonly string[]): number {
  const signs = [...password]
  const worth = [0]
  for (let end = 1; end <= signs.length; end++) {
    let least = (worth[end - 1] ?? 0) + 1
    for (let start = Math.max(0, end - LONGEST); start <= end - 3; start++) {
      const cost = (worth[start] ?? 0) + COST
      if (cost < least && isKnown(signs.slice(start, end), own)) least = cost
    }
    for (let length = 1; length <= end / 2; length++) {
      const before = signs.slice(end - 2 * length, end - length)
      const again = signs.slice(end - length, end)
      if (before.join("") === again.join("")) least = Math.min(least, worth[end - length] ?? least)
    }
    worth.push(least)
  }
  return worth[signs.length] ?? 0
}
