import { z } from "zod"
import type { Caller, TokenArea } from "@/lib/integration/tokens/schema"
import type { Outcome } from "@/lib/kernel/outcome"
import { unstorable } from "@/lib/kernel/storable"
import type { Fault } from "../schema/common"

/** A call that has passed the door. `id` and `partId` are the first and second id in its path. */
export type Call = Caller & { readonly now: Date; readonly id: string; readonly partId: string }

type Head = {
  /** Its operationId, after which generated clients name their function. */
  readonly name: string
  readonly method: "GET" | "POST" | "PATCH" | "DELETE"
  readonly path: string
  /** Null: any token may call it. */
  readonly area: TokenArea | null
  readonly summary: string
  readonly description?: string
  /** Null: it answers 204. */
  readonly answer: z.ZodType | null
  /** It answers 201. */
  readonly creates?: true
}

type Search = Readonly<Record<string, string>>

type Spec<Query, Body> = Head & {
  readonly query?: z.ZodObject & z.ZodType<Query>
  readonly body?: z.ZodType<Body>
  readonly run: (call: Call & { query: Query; body: Body; search: Search }) => Promise<Outcome<unknown>>
}

/** An input that was read, and the work that it asks for. */
type Ready = { readonly input: unknown; readonly run: (call: Call) => Promise<Outcome<unknown>> }

export type Operation = Head & {
  readonly query: z.ZodObject
  readonly body?: z.ZodType
  readonly read: (search: Search, body: unknown) => Ready | { readonly faults: Fault[] }
}

const NO_QUERY = z.strictObject({})
const MOST_FAULTS = 20

const faultsOf = (issues: readonly z.core.$ZodIssue[]): Fault[] =>
  issues
    .flatMap((issue) =>
      issue.code === "unrecognized_keys"
        ? issue.keys.map((key) => ({ path: [...issue.path, key], message: "Unknown field." }))
        : [issue],
    )
    .slice(0, MOST_FAULTS)
    .map(({ path, message }) => ({ field: path.join(".").slice(0, 200), detail: message }))

/** One line of the table of operations. The store behind `run` checks the account's rights. */
export function operation<Query = undefined, Body = undefined>({ run, ...spec }: Spec<Query, Body>): Operation {
  const query = spec.query ?? NO_QUERY
  const whole = z.object({ query, body: spec.body ?? z.undefined().optional() })
  const read: Operation["read"] = (search, body) => {
    const parsed = whole.safeParse({ query: search, body })
    if (!parsed.success)
      return { faults: faultsOf(parsed.error.issues.map((issue) => ({ ...issue, path: issue.path.slice(1) }))) }
    const fields = unstorable(parsed.data.body).slice(0, MOST_FAULTS)
    if (fields.length > 0)
      return { faults: fields.map((field) => ({ field, detail: "It has a character that cannot be stored." })) }
    // The two schemas of the spec have read it.
    const input = parsed.data as { query: Query; body: Body }
    return { input, run: (call) => run({ ...call, ...input, search }) }
  }
  return { ...spec, query, read }
}

/** Goes on with the value of an outcome, or passes its refusal on. */
export async function andThen<T>(
  outcome: Outcome<T> | Promise<Outcome<T>>,
  next: (value: T) => Outcome<unknown> | Promise<Outcome<unknown>>,
): Promise<Outcome<unknown>> {
  const done = await outcome
  return done.ok ? next(done.value) : done
}
