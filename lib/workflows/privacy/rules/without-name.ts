import type { Erased } from "@/lib/kernel/tables/erased"

/** What stands in a text in the place of a phone number or an address. */
const HIDDEN = "***"
/** From this many digits on, people write a number in groups. */
const GROUPED = 10

const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")
/** Matches nothing, in JavaScript and in PostgreSQL. */
const NEVER = "$x"
const anyOf = (patterns: readonly string[]): string => patterns.filter(Boolean).join("|") || NEVER
const phonePattern = (phone: string): string => [...phone].map(literal).join(phone.length < GROUPED ? "" : "[ -]?")

/** A regular expression for the person's phones and addresses, however the digits are grouped. PostgreSQL reads it too. */
export const detailsPattern = ({ phones, emails, homes }: Erased): string =>
  anyOf([...phones.map(phonePattern), ...[...emails, ...homes].map(literal)])

/** The same for the name. Lists space out one of two characters, as in 王　伟. */
export const namePattern = ({ name }: Erased): string =>
  /^\p{Script=Han}{2}$/u.test(name) ? [...name].join("[ \u3000]{0,2}") : literal(name)

/** The same for the names of others that contain the person's, longest first. */
export const longerNamesPattern = ({ longerNames }: Erased): string =>
  anyOf([...longerNames].sort((a, b) => b.length - a.length).map(literal))

/**
 * Takes a person out of a text: the pseudonym stands for the name, and stars for phones and addresses. `field`: the name of
 * the text's field; one for a phone is emptied instead, so that it shows as missing.
 */
export function withoutName(who: Erased): (text: string, field: string) => string {
  const names = new RegExp(`(${longerNamesPattern(who)})|${namePattern(who)}`, "g")
  const details = new RegExp(
    anyOf([
      ...who.phones.map((phone) => `(?<!\\w)(?:\\+?86[ -]?)?${phonePattern(phone)}(?!\\d)`),
      ...who.emails.map((email) => `(?<![\\w.+-])${literal(email)}(?![\\w-]|\\.\\w)`),
      ...[...who.homes]
        .sort((a, b) => b.length - a.length)
        .map((home) => literal(home) + (/\d$/.test(home) ? "(?!\\d)" : "")),
    ]),
    "gi",
  )
  return (text, field) => {
    const rest = text.replace(details, /phone$/i.test(field) ? "" : HIDDEN)
    return who.shared ? rest : rest.replace(names, (_, longer?: string) => longer ?? who.pseudonym)
  }
}
