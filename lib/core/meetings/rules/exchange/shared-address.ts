import { isName } from "../person-name"

const wordsIn = (name: string): string[] =>
  name
    .normalize("NFKD")
    .replace(/\p{M}|\([^()]*\)/gu, "")
    .toLowerCase()
    .match(/\p{sc=Han}|[\p{L}\d]+/gu) ?? []

const isChinese = (name: string): boolean => /\p{sc=Han}/u.test(name)

/**
 * Whether two names under one e-mail address are one person: "Quill, Ada" and "A. Quill" are, and so may be 王伟 and "Wei Wang".
 * Ada Quill and Ben Rook share the mailbox of their office.
 */
function isOnePerson(first: string, second: string): boolean {
  if (first.includes("@") || second.includes("@") || isChinese(first) !== isChinese(second)) return true
  // 王主任 may be 王伟.
  if (isChinese(first) && !(isName(first) && isName(second)) && first[0] === second[0]) return true
  const isWithin = (short: string, long: string): boolean =>
    wordsIn(short).every((word) => wordsIn(long).some((other) => other.startsWith(word) || word.startsWith(other)))
  return isWithin(first, second) || isWithin(second, first)
}

/** Returns a function that gives each of the people who share an address an id of their own. */
export function idsByAddress(): (address: string, name: string) => string {
  const known = new Map<string, string[]>()
  return (address, name) => {
    const names = known.get(address) ?? []
    const found = names.findIndex((other) => other === name || isOnePerson(other, name))
    const at = found < 0 ? names.length : found
    if (found < 0 || names[at]?.includes("@")) names[at] = name
    known.set(address, names)
    return at === 0 ? address : `${address} ${at}`
  }
}
