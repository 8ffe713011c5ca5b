import { pinyinFull, pinyinInitials } from "@/lib/core/names/rules/search-key"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { worthOf } from "./guessable"

export const MAX_PASSWORD = 200

export type PasswordRefusal =
  | { readonly code: "password_too_short"; readonly minimum: number }
  | { readonly code: "password_too_long"; readonly maximum: number }
  | { readonly code: "password_is_login_name" }
  | { readonly code: "password_too_common" }

/** Whose password it is: what others know of them is no secret. */
export type PasswordOwner = { readonly loginName: string; readonly displayName: string }

/** Fewer unforeseeable signs than this are tried within hours by whoever has the list of hashes. */
const LEAST_WORTH = 7

const fold = (text: string): string => text.normalize("NFKC").toLowerCase()

/** The parts of both names, also in pinyin: zhouhaiyan, zhy, haiyan. */
function partsOf({ loginName, displayName }: PasswordOwner): string[] {
  const typed = [loginName, displayName].flatMap((name) => [fold(name), ...fold(name).split(/[\s._@-]+/)])
  const given = [...displayName].slice(1).join("")
  const read = [given, ...pinyinFull(given), ...pinyinFull(displayName), ...pinyinInitials(displayName)]
  return [...new Set([...typed, ...read])].filter((part) => [...part].length > 1)
}

/** Checks a new password: long enough, not the login name, not made of what everybody tries first. */
export function decidePassword(
  password: string,
  owner: PasswordOwner,
  minimum: number,
): Outcome<string, PasswordRefusal> {
  const folded = fold(password)
  const length = [...folded].length
  if (length < minimum) return refuse({ code: "password_too_short", minimum })
  if (length > MAX_PASSWORD) return refuse({ code: "password_too_long", maximum: MAX_PASSWORD })
  const name = fold(owner.loginName)
  if (folded === name || folded === name + name || folded === [...name].reverse().join(""))
    return refuse({ code: "password_is_login_name" })
  return worthOf(folded, partsOf(owner)) < LEAST_WORTH ? refuse({ code: "password_too_common" }) : accept(password)
}
