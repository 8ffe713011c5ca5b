import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { NAME_LIMIT } from "../../schema/fields"
import type { Entry } from "./entry"

/** How a guest without a name is listed. `at`: their position in the party, from 0. */
export function guestName(host: string, at: number, locale: Locale = officeLocale()): string {
  const number = at > 0 ? ` ${at + 1}` : ""
  return { "zh-CN": `${host}的同伴${number}`, en: `Guest${number} of ${host}` }[locale].slice(0, NAME_LIMIT)
}

/** The host in a name such as `guestName` writes; "" for any other name. */
export const hostInGuestName = (name: string): string =>
  /^guest(?: \d+)? of (.+)$/i.exec(name)?.[1] ?? /^(.+)的同伴(?: \d+)?$/u.exec(name)?.[1] ?? ""

/** The heading of a column that names whom somebody brings. */
export const GUEST_HEADING =
  /^(?!.*(?:guest of|e-?mail|phone|type|categ|diet|meal|course|allerg|organi[sz]|company|speaker|business|电话|类[别型]))(?:.*(?:plus[ -]?one|\+ ?1\b|\bspouse|accompanying|bring.*\bguests?\b|\b(?:your|dinner|of|additional) guests?\b|随行(?:人员|家属)|同伴|携[带伴])|partner(?:['’]s)?(?: name)?$|guests?$|(?:伴侣|配偶|爱人|夫人|同行人员?)(?:姓名)?$)/i

const NOBODY = /^(?:none|n\/?a|nil|[-–—]+)$/i
const SOMEBODY = /^(?:tb[acd]|(?:a |my )?(?:guest|partner|plus[ -]?one|wife|husband|spouse)|\?|待定)$/i

/** True for a name that only stands for somebody, such as "Guest TBC" or "Guest 2". */
export const isStandInName = (name: string): boolean =>
  name
    .normalize("NFKC")
    .split(/[\s().,]{1,9}/)
    .every((word, at) => SOMEBODY.test(word) || (at > 0 && /^\d{0,2}$/.test(word)))

/** The guests that a cell names, "" for each whose name is not known: "Tom Quill", "+2", "Yes". */
export function readGuests(cell: string): string[] {
  return cell
    .split(/[;；、\n]| (?:and|&) /)
    .map((part) => part.trim())
    .flatMap((part): string[] => {
      if (part === "" || NOBODY.test(part) || yesOrNo(part) === false) return []
      const count = /^[+＋]? ?(\d{1,2}) ?[人位名]?$/.exec(part)?.[1]
      if (count) return Array(Number(count)).fill("")
      return [yesOrNo(part) || SOMEBODY.test(part) ? "" : part.slice(0, NAME_LIMIT)]
    })
}

const WITH_GUESTS = /^(.*?\p{L}\.?) ?(?:\(?[+＋] ?(\d)\)?|\(?(?:and|&|\+|plus|with) (?:one|guest|partner|spouse)\)?)$/iu
const WORDS = "\\p{Lu}[\\p{L}.'’-]*(?: [\\p{L}.'’-]+){0,3}"
const COUPLE = new RegExp(`^(${WORDS}) (?:and|&) (${WORDS})$`, "u")
const TITLE = /^(?:mr|mrs|ms|mx|dr|prof|sir|lady|lord|rev)\.?$/i

/** The people in a name such as "Cy and Di Marsh" or "Ada Quill +1". Null for one person. */
export function readParty(written: string): { name: string; guests: string[] } | null {
  const [, host, count = "1"] = WITH_GUESTS.exec(written) ?? []
  if (host) return { name: host, guests: Array(Number(count)).fill("") }
  const [, first = "", second = ""] = COUPLE.exec(written) ?? []
  const [lead = "", ...rest] = second.split(" ")
  if (rest.length === 0) return null
  const words = first.split(" ")
  if (words.length > 2 || (words.length === 2 && !TITLE.test(words[0] ?? ""))) return { name: first, guests: [second] }
  // In "Mr and Mrs John Rook" the given name is his.
  if (TITLE.test(lead) && TITLE.test(first))
    return { name: `${first} ${rest.join(" ")}`, guests: [`${lead} ${rest.at(-1)}`] }
  return { name: `${first} ${rest.slice(TITLE.test(lead) && rest.length > 1 ? 1 : 0).join(" ")}`, guests: [second] }
}

const PARTY = { key: "party", code: "party", options: plainOptions("yes", "no"), assumed: "yes", lasting: [] }

/** Gives an entry whose name is that of a party its host's name, and returns the guests. Null for one person. */
export function splitParty({ row, values, placeholder }: Entry): string[] | null {
  const party =
    placeholder || row.values.name?.names.length !== 1
      ? null
      : readParty(row.values.name.text.includes(values.name) ? row.values.name.text : values.name)
  if (!party || row.ask("name", PARTY, values.name) !== "yes") return null
  values.name = party.name
  row.problems.splice(
    0,
    row.problems.length,
    ...row.problems.filter(({ field, severity }) => field !== "name" || severity === "error"),
  )
  row.show("name", [party.name, ...party.guests.map((name, at) => name || guestName(party.name, at))])
  return party.guests
}
