import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"

export type HelperLine = {
  readonly line: number
  readonly name: string
  readonly email: string
  readonly phone: string
}

const EMAIL = /[^\s<>(),;，；（）]{1,64}@[^\s<>(),;，；（）]{1,255}/
const PHONE = /[+(]?\d[\d ().-]{5,24}\d/
const SEPARATOR = /[\t,;，；]/

function readLine(text: string, line: number): HelperLine[] | null {
  const email = EMAIL.exec(text)?.[0] ?? ""
  const phone = PHONE.exec(text.replace(email, ""))?.[0] ?? ""
  const rest = text.replace(email, "").replace(phone, "")
  const cells = rest
    .replace(/<\s?>|[(（]\s{0,3}[)）]/g, "")
    .split(SEPARATOR)
    .map((cell) => cell.trim())
    .filter(Boolean)
  const [cell, another] = cells
  if (!cell || another || /[@\d]/.test(cell)) return null
  const names = cell.split("、").flatMap((name) => name.trim() || [])
  return names.length > 1 && (email || phone) ? null : names.map((name) => ({ line, name, email, phone }))
}

/** One person on each line: a name, with an email address and a phone number in any order. Refuses helper_line_unclear. */
export function readHelperLines(text: string): Outcome<HelperLine[]> {
  const helpers: HelperLine[] = []
  for (const [at, line] of text.split(/\r\n?|\n/).entries()) {
    if (line.trim() === "") continue
    const read = readLine(line, at + 1)
    if (!read) return refuse({ code: "helper_line_unclear", line: at + 1, text: line.trim().slice(0, 80) })
    helpers.push(...read)
  }
  return accept(helpers)
}
