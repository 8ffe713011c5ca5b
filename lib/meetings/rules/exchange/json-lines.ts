import { storable } from "@/lib/kernel/storable"
import { MAX_DEPTH, Unreadable } from "./programme"

export type JsonRead = { value: unknown; lineOf: (value: unknown) => number | null }

const SPACE = /[ \t\r\n]*/y
const TEXT = /"[^"\\]*(?:\\.[^"\\]*)*"/y
const PLAIN = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y

/**
 * Parses JSON and records the line on which each object and list begins, for error messages. Nesting is limited. Throws
 * Unreadable (`json_broken`, `too_deep`) with the line.
 */
export function readJson(text: string): JsonRead {
  const lines = new WeakMap<object, number>()
  let at = text.charCodeAt(0) === 0xfeff ? 1 : 0
  let line = 1
  let counted = 0
  const currentLine = (): number => {
    for (let next = text.indexOf("\n", counted); next >= 0 && next < at; next = text.indexOf("\n", counted)) {
      line += 1
      counted = next + 1
    }
    return line
  }
  const broken = (): never => {
    throw new Unreadable({ line: currentLine(), code: "json_broken", data: {} })
  }
  const take = (pattern: RegExp): string | null => {
    pattern.lastIndex = at
    const found = pattern.exec(text)
    if (found) at = pattern.lastIndex
    return found?.[0] ?? null
  }
  const sign = (): string => {
    take(SPACE)
    return text[at] ?? ""
  }
  /** A string or plain value. JSON.parse checks its escapes and control characters. */
  const scalar = (pattern: RegExp): unknown => {
    const written = take(pattern)
    try {
      return JSON.parse(written ?? "")
    } catch {
      return broken()
    }
  }
  const string = (): string => storable(String(scalar(TEXT)))

  /** The contents of a list or object up to the closing character. */
  const parts = (close: string, part: () => void): void => {
    at += 1
    if (sign() === close) {
      at += 1
      return
    }
    for (;;) {
      part()
      const next = sign()
      if (next !== "," && next !== close) broken()
      at += 1
      if (next === close) return
    }
  }
  const value = (depth: number): unknown => {
    const first = sign()
    if (depth > MAX_DEPTH) throw new Unreadable({ line: currentLine(), code: "too_deep", data: { most: MAX_DEPTH } })
    if (first === '"') return string()
    if (first === "[") {
      const list: unknown[] = []
      lines.set(list, currentLine())
      parts("]", () => list.push(value(depth + 1)))
      return list
    }
    if (first === "{") {
      const object: Record<string, unknown> = {}
      lines.set(object, currentLine())
      parts("}", () => {
        if (sign() !== '"') broken()
        const key = string()
        if (sign() !== ":") broken()
        at += 1
        const content = value(depth + 1)
        // Like JSON.parse: "__proto__" is an ordinary key.
        Object.defineProperty(object, key, { value: content, enumerable: true, writable: true, configurable: true })
      })
      return object
    }
    return scalar(PLAIN)
  }
  const whole = value(0)
  if (sign() !== "") broken()
  return {
    value: whole,
    lineOf: (node) => (typeof node === "object" && node !== null ? (lines.get(node) ?? null) : null),
  }
}
