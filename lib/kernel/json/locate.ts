import { visit } from "jsonc-parser"

/** Where a text stops being JSON. */
export class BrokenJson extends Error {
  constructor(
    readonly code: "json_broken" | "too_deep",
    readonly line: number,
  ) {
    super(code)
  }
}

/** A key that stands twice in one object. Of its values JSON keeps the last. */
type RepeatedKey = { key: string; line: number; first: unknown; last: unknown }

export type LocatedJson = {
  value: unknown
  /** The line on which an object or a list begins. */
  lineOf: (value: unknown) => number | null
  repeated: RepeatedKey[]
}

export type JsonPath = readonly PropertyKey[]

type Reading = {
  depth: number
  /** Applied to every string and key. */
  clean?: (text: string) => string
}

const SYNTAX = { allowTrailingComma: true, disallowComments: true }
const withoutBom = (text: string): string => text.replace(/^\ufeff/, "")

/**
 * Parses JSON and keeps what `JSON.parse` forgets: lines and repeated keys. A comma may follow the last entry of a list or an
 * object. Throws BrokenJson.
 */
export function locateJson(text: string, { depth, clean = (same) => same }: Reading): LocatedJson {
  const lines = new WeakMap<object, number>()
  const repeated: RepeatedKey[] = []
  const top: unknown[] = []
  const parents: object[] = []
  let holder: object = top
  let property = { key: "", line: 0 }
  const add = (value: unknown, line: number): void => {
    if (parents.length > depth) throw new BrokenJson("too_deep", line + 1)
    if (Array.isArray(holder)) return void holder.push(value)
    const { key } = property
    if (Object.hasOwn(holder, key)) repeated.push({ ...property, first: Reflect.get(holder, key), last: value })
    // Like JSON.parse: "__proto__" is an ordinary key.
    Object.defineProperty(holder, key, { value, enumerable: true, writable: true, configurable: true })
  }
  const open = (value: object, line: number): void => {
    add(value, line)
    lines.set(value, line + 1)
    parents.push(holder)
    holder = value
  }
  const close = (): void => {
    holder = parents.pop() ?? top
  }
  visit(
    withoutBom(text),
    {
      onObjectBegin: (_offset, _length, line) => open({}, line),
      onArrayBegin: (_offset, _length, line) => open([], line),
      onObjectEnd: close,
      onArrayEnd: close,
      onObjectProperty: (key, _offset, _length, line) => {
        property = { key: clean(key), line: line + 1 }
      },
      onLiteralValue: (value: unknown, _offset, _length, line) =>
        add(typeof value === "string" ? clean(value) : value, line),
      onError: (_error, _offset, _length, line) => {
        throw new BrokenJson("json_broken", line + 1)
      },
    },
    SYNTAX,
  )
  return {
    value: top[0],
    lineOf: (node) => (typeof node === "object" && node !== null ? (lines.get(node) ?? null) : null),
    repeated,
  }
}

/** The line of the value at this path; where that is missing, the line of what should hold it. */
export function lineAt(text: string, wanted: JsonPath): number {
  let found = 1
  /** Returns false for a value off the path, so that the parser passes over its contents. */
  const onBegin = (_offset: number, _length: number, line: number, _column: number, path: () => JsonPath): boolean => {
    const isOnPath = path().every((key, at) => key === wanted[at])
    if (isOnPath) found = line + 1
    return isOnPath
  }
  visit(
    withoutBom(text),
    {
      onObjectBegin: onBegin,
      onArrayBegin: onBegin,
      // The parser resumes after a value that it has passed over only if it has these.
      onObjectEnd: () => undefined,
      onArrayEnd: () => undefined,
      onLiteralValue: (_value, ...place) => void onBegin(...place),
    },
    SYNTAX,
  )
  return found
}
