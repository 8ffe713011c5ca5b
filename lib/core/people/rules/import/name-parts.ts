import type { Kind } from "@/lib/core/imports/schema/list"
import { filingName, isAlphabetic } from "@/lib/core/names/rules/latin-names"
import { pick } from "@/lib/kernel/pick"
import { NAME_LIMIT } from "../../schema/fields"
import { wholeName } from "./cells"
import { PEOPLE_COLUMNS } from "./columns"

/** The name of a row whose column of names may hold only one part. Beside both parts, that column is the whole. */
export function joinNameParts(written: string, { familyName, givenName }: Readonly<Record<string, unknown>>): string {
  if (written === `${givenName} ${familyName}`) return wholeName(String(familyName), String(givenName))
  if ((familyName === undefined) === (givenName === undefined)) return written
  return wholeName(String(familyName ?? written), String(givenName ?? written))
}

/** The name with the row's surname first, if that sorts it differently. Without a column of its own, the surname is what the given name leaves. */
export function spellingBySurname(
  name: string,
  { familyName, givenName }: { readonly familyName?: string; readonly givenName?: string },
): string | undefined {
  const rest = givenName && name.startsWith(`${givenName} `) ? name.slice(givenName.length + 1) : ""
  const surname = familyName ?? rest
  if (surname === "" || !isAlphabetic(name) || !` ${name} `.includes(` ${surname} `)) return undefined
  const spelling = `${surname}, ${` ${name} `.replace(` ${surname} `, " ").trim()}`
  return name === surname || filingName(spelling) === filingName(name)
    ? undefined
    : spelling.slice(0, NAME_LIMIT).trim()
}

type NameColumn<Value, Context> = { readonly headings: string; readonly kind: Kind<Value, Context> }

/** The needed column `name` of a list, which a file may also give as first and last name. */
export function nameColumns<Value, Context>({
  headings,
  kind,
}: NameColumn<Value, Context>): Readonly<Record<"familyName" | "givenName", NameColumn<string, unknown>>> & {
  readonly name: NameColumn<Value, Context> & { readonly needed: true }
} {
  const familyName = pick(PEOPLE_COLUMNS.familyName, ["headings", "kind"])
  const givenName = pick(PEOPLE_COLUMNS.givenName, ["headings", "kind"])
  const read: typeof kind.read = (at) => {
    const text = joinNameParts(at.text, at.earlier)
    if (text === at.text) return kind.read(at)
    at.show(text)
    return kind.read({ ...at, text, cell: text })
  }
  const all = new Set([headings, givenName.headings, familyName.headings].flatMap((list) => list.split("|")))
  return { familyName, givenName, name: { headings: [...all].join("|"), kind: { ...kind, read }, needed: true } }
}
