import { format } from "node:util"

/** Writes one line per event for the operator. Never log personal data or secrets. */
type Data = Readonly<Record<string, unknown>>

/** The reason of an error in one line. Prisma puts the call and its values first and the reason last. */
export const reasonOf = (error: unknown): string =>
  (error instanceof Error ? error.message : String(error)).trim().split("\n").at(-1) ?? ""

/** Errors as kind, reason and location, without the values of the call. */
function plain(value: unknown): unknown {
  if (!(value instanceof Error)) return typeof value === "bigint" ? String(value) : (value ?? null)
  const frames = (value.stack ?? "").split("\n").filter((frame) => frame.trimStart().startsWith("at "))
  return `${value.name}: ${reasonOf(value)} ${frames
    .slice(0, 6)
    .map((frame) => frame.trim())
    .join(" ")}`.trim()
}

/** The secret of a link or of a token in a query, also where its address is percent-encoded. A test holds it against the table of links. */
const SECRET =
  /((?:\/|%2F)(?:[psnr]|door|screen|feeds|channels)(?:\/|%2F)|token(?:=|%3D))[\w-]{16,}(?:(?:\/|%2F)[\w-]{43})?/gi

const withoutSecrets = (text: string): string => text.replace(SECRET, "$1[secret]")

/** Next.js writes to the console itself, and some of its warnings and errors quote the address of the request. */
export function redactConsole(): void {
  for (const level of ["log", "info", "warn", "error"] as const) {
    const write = console[level].bind(console)
    console[level] = (...parts: unknown[]): void => write(withoutSecrets(format(...parts)))
  }
}

const line = (level: string, what: string, data: Data): string => {
  const words = Object.entries(data).map(([key, value]) => `${key}=${JSON.stringify(plain(value))}`)
  return withoutSecrets([new Date().toISOString(), level, what, ...words].join(" "))
}

export const log = {
  info: (what: string, data: Data = {}): void => console.info(line("info", what, data)),
  warn: (what: string, data: Data = {}): void => console.warn(line("warn", what, data)),
  error: (what: string, data: Data = {}): void => console.error(line("error", what, data)),
}
