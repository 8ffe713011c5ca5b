import type { z } from "zod"
import { UNTIL_FIRST_FAULT } from "./first-fault"
import { accept, type Outcome, refuse } from "./outcome"

/**
 * newer: written by a newer version of the program. damaged: does not match the schema of its version; `at` is the path
 * of the first error.
 */
export type Unreadable =
  | { readonly code: "record_newer"; readonly version: number }
  | { readonly code: "record_damaged"; readonly at: string }

/**
 * Thrown for a stored record that cannot be read. The production error page explains it by `digest` (app/error.tsx).
 */
export class UnreadableRecord extends Error {
  readonly digest: Unreadable["code"]
  constructor(readonly refusal: Unreadable) {
    super(refusal.code === "record_newer" ? `record of version ${refusal.version}` : `record damaged at ${refusal.at}`)
    this.name = "UnreadableRecord"
    this.digest = refusal.code
  }
}

/** Turns an UnreadableRecord into its refusal, for callers that return refusals. Any other error is rethrown. */
export function refuseUnreadable(error: unknown): { readonly ok: false; readonly refusal: Unreadable } {
  if (error instanceof UnreadableRecord) return refuse(error.refusal)
  throw error
}

/**
 * A format for stored values that must stay readable after upgrades. Each version has its own schema, written out
 * without live types, which never changes once it has shipped. Stored values carry their version as `format`; without
 * one they are version 1.
 */
export type FrozenFormat<T> = {
  /** The version written today. */
  readonly version: number
  /** The value as it is stored: only the fields of the newest schema are kept. */
  readonly freeze: (value: T) => T
  /** Reads any stored version and converts it to the newest. */
  readonly read: (stored: unknown) => Outcome<T, Unreadable>
  /** Like `read`, but throws UnreadableRecord instead of refusing. */
  readonly open: (stored: unknown) => T
  /** Adds the next version: its schema, and the conversion from this one. */
  readonly next: <S>(schema: z.ZodType<S>, up: (older: T) => NoInfer<S>) => FrozenFormat<S>
}

/** The newest version of a format's value. The rest of the program uses only this type. */
export type Newest<F> = F extends FrozenFormat<infer T> ? T : never

/** Creates a format with its first version. `versionKey`: for values in which `format` means something else. */
export const frozenFormat = <T>(schema: z.ZodType<T>, versionKey = "format"): FrozenFormat<T> =>
  versionOf(1, versionKey, schema, () => refuse({ code: "record_damaged", at: versionKey }))

function versionOf<T>(
  version: number,
  versionKey: string,
  schema: z.ZodType<T>,
  readOlder: (stored: unknown) => Outcome<T, Unreadable>,
): FrozenFormat<T> {
  const read = (stored: unknown): Outcome<T, Unreadable> => {
    const written = writtenVersion(stored, versionKey)
    if (written > version) return refuse({ code: "record_newer", version: written })
    if (written < version) return readOlder(stored)
    const parsed = schema.safeParse(stored, UNTIL_FIRST_FAULT)
    if (parsed.success) return accept(parsed.data)
    return refuse({ code: "record_damaged", at: parsed.error.issues[0]?.path.join(".") ?? "" })
  }
  // Parsing a large plan takes 70 ms, so a result of `freeze` is not parsed again.
  const frozen = new WeakSet<object>()
  return {
    version,
    freeze: (value) => {
      if (value instanceof Object && frozen.has(value)) return value
      const parsed = schema.parse(value)
      if (parsed instanceof Object) frozen.add(parsed)
      return parsed
    },
    read,
    open: (stored) => {
      const outcome = read(stored)
      if (outcome.ok) return outcome.value
      throw new UnreadableRecord(outcome.refusal)
    },
    next: (following, up) =>
      versionOf(version + 1, versionKey, following, (stored) => {
        const older = read(stored)
        return older.ok ? accept(up(older.value)) : older
      }),
  }
}

function writtenVersion(stored: unknown, versionKey: string): number {
  if (typeof stored !== "object" || stored === null || !(versionKey in stored)) return 1
  const written: unknown = Reflect.get(stored, versionKey)
  return typeof written === "number" ? written : 0
}
