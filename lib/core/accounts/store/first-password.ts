import { randomInt } from "node:crypto"

/** Without characters that are easily misread: i, l, o, 0, 1. */
const LETTERS = "abcdefghjkmnpqrstuvwxyz23456789"
const block = (): string => Array.from({ length: 4 }, () => LETTERS[randomInt(LETTERS.length)]).join("")

/** A random first password: three groups of four characters, about 59 bits. Valid for one sign-in. */
export const firstPassword = (): string => [block(), block(), block()].join("-")
