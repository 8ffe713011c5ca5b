import { isUtf8 } from "node:buffer"
import { readFileSync, statSync } from "node:fs"
import path from "node:path"
import { UsageError } from "./options"

const LARGEST = 65_536

/** A value in quotes, which may span lines, or else the rest of the line unless that opens a quote. */
const VALUE = /[ \t]*("[^"]*"|'[^']*')|(?![ \t]*(?:"[^"\n]*|'[^'\n]*)$)(.*?)/
/** A setting, a comment or space. After a value, # starts a comment only behind a space, so that a password can contain it. */
const ENTRY = new RegExp(
  String.raw`(?:export )?([\w.-]+)[ \t]*=(?:${VALUE.source})(?:[ \t]+#.*|[ \t]*)$|#.*|\s+`,
  "gmy",
)

const refusal = (file: string, zh: string, en: string): UsageError =>
  new UsageError(`无法读取设置文件 ${file}：${zh}。`, `Cannot read the settings file ${file}: ${en}.`)

function readText(file: string): string {
  let bytes: Buffer
  try {
    bytes = readFileSync(file)
  } catch (error) {
    const { code = "" } = error as NodeJS.ErrnoException
    throw refusal(file, `无法打开（${code}）`, `it cannot be opened (${code})`)
  }
  if (bytes.length > LARGEST) throw refusal(file, "文件超过 64 kB", "it is larger than 64 kB")
  if (!isUtf8(bytes)) throw refusal(file, "请以 UTF-8 编码保存", "save it as UTF-8")
  return bytes.toString()
}

/** Node's own parser skips lines that it cannot read, and a skipped DATABASE_URL would start an empty installation. */
function readSettings(file: string): Map<string, string> {
  const text = readText(file)
  const settings = new Map<string, string>()
  let end = 0
  for (const [whole, name, quoted, bare = ""] of text.matchAll(ENTRY)) {
    if (name) settings.set(name, quoted?.slice(1, -1) ?? bare.trim())
    end += whole.length
  }
  if (end === text.length) return settings
  const line = text.slice(0, end).split("\n").length
  throw refusal(
    file,
    `第 ${line} 行应为“名称=值”，引号须成对`,
    `line ${line} must be NAME=value, with any quotes closed`,
  )
}

function findFile(): string | null {
  const named = process.env.HUIWU_ENV_FILE
  if (named) return named === "off" ? null : path.resolve(named)
  return statSync(".env", { throwIfNoEntry: false })?.isFile() ? path.resolve(".env") : null
}

/** Keeps this process, and those that it starts, from reading a settings file. */
export function disableEnvFile(): void {
  process.env.HUIWU_ENV_FILE = "off"
}

/** Adds the settings of `.env`, or of the file named by HUIWU_ENV_FILE, that the environment does not have. */
export function loadEnvFile(): void {
  const file = findFile()
  if (!file) return
  for (const [name, value] of readSettings(file)) if (value !== "") process.env[name] ??= value
  disableEnvFile()
}

/**
 * Variables for the web server. Next.js would read `.env` again by itself, also for a demo, and expand each $ in a password.
 * It never fills in a variable that is set, so mail stays off even where it ignores the flag, as the development server does.
 */
export const nextEnvOverrides = (): Record<string, string> =>
  process.env.HUIWU_ENV_FILE === "off" ? { __NEXT_PROCESSED_ENV: "true", SMTP_URL: process.env.SMTP_URL ?? "" } : {}
