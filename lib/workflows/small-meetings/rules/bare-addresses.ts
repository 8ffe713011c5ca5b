import { z } from "zod"
import { replaceCalls, type TypedCall } from "@/lib/core/meetings/rules/call-text"
import type { PastedName } from "../schema/people"

const LONGEST_NAME = 40
const address = z.email().max(200)
/** What stands between the separators of a list of recipients, with the separator after it. A bracket may hold commas. */
const RECIPIENT = /(?:\([^()]{0,100}\)|[^;,；，、]){1,500}[;,；，、]?/gu

/** "Len Hart" for len.hart@example.org. The whole address would show on other people's lists. */
const nameFromAddress = (email: string): string =>
  (email.split("@")[0] ?? "")
    .replace(/[._+]/g, " ")
    .replace(/\b[a-z]/g, (letter) => letter.toUpperCase())
    .trim()
    .slice(0, LONGEST_NAME)

function readBareAddress(recipient: string): PastedName | null {
  const calls: TypedCall[] = []
  const rest = replaceCalls(recipient, (call) => {
    calls.push(call)
    return call.rest
  })
  const { data: email } = address.safeParse(rest.replace(/[<>;,；，、]/gu, "").trim())
  const name = email && nameFromAddress(email)
  if (!email || !name || /[^\s<]\s{0,9}</.test(rest)) return null
  const blank = { unit: "", post: "", phone: "", remark: "", part: "DEPUTY", doubt: null } as const
  return { ...blank, key: email.toLowerCase(), name, email, ...(calls.length > 0 && { calls }) }
}

/** Takes the addresses that stand without a name out of a pasted list. One beside a name, as in "Ann Lee, ann@example.org", stays. */
export function takeBareAddresses(text: string): { names: PastedName[]; rest: string } {
  const names: PastedName[] = []
  const lines = text.split(/\r\n?|\n/).map((line) => {
    const recipients = line.trim().match(RECIPIENT) ?? []
    if (!recipients.at(-1)?.includes("@")) return line
    const kept = recipients.filter((recipient, at) => {
      const found = (recipients[at - 1] ?? "@").includes("@") && readBareAddress(recipient)
      if (found) names.push(found)
      return !found
    })
    return kept.length === recipients.length ? line : kept.join("").replace(/[;,；，、]$/u, "")
  })
  return { names: [...new Map(names.map((name) => [name.key, name])).values()], rest: lines.join("\n") }
}
