import { z } from "zod"
import type { FrozenFormat } from "../frozen"
import type { Erased } from "./erased"

/**
 * What a column holds. That decides what erasure and the export without personal data do with it.
 *
 * | holds    | for example                    | erasing a person | export without personal data |
 * |----------|--------------------------------|------------------|------------------------------|
 * | prose    | a title, a note, a stored plan | searched         | names become numbers         |
 * | label    | the name of a room or a group  | left             | names become numbers         |
 * | contact  | a phone number                 | searched         | emptied                      |
 * | personal | a diet, who did something      | searched         | emptied                      |
 * | account  | the name of a user who signed  | left for a user  | emptied                      |
 * | code     | an id, a choice, a figure      | left             | left                         |
 */
type Holds = "prose" | "label" | "contact" | "personal" | "account" | "code"

export type Column<Schema extends z.ZodType = z.ZodType> = {
  /** How an event file writes it. A column that is added to a table later needs a default. */
  readonly schema: Schema
  readonly holds: Holds
  /** The table of the row whose id it holds. */
  readonly refers?: string
  /** It holds a list of such ids. */
  readonly many?: true
  /** The row that it refers to may be gone. */
  readonly loose?: true
  /** Although it may be null, its row is deleted with the row that it refers to. */
  readonly cascades?: true
  /** It stays out of the event file. */
  readonly leftOut?: true
  /** Erasure does not search it. */
  readonly spared?: true
  readonly time?: "instant" | "day"
  /** In next year's copy times move with the event, unless they are kept. Any column can be emptied. */
  readonly nextTime?: "kept" | "emptied"
  /** The schema that limits its texts, where `schema` hides it. */
  readonly limits?: z.ZodType
  /** Empties what the value keeps of an erased person in a shape of its own. */
  readonly erase?: (stored: unknown, who: Erased) => unknown
}

// Schemas of values, to be given to prose(), code() and the others.

const anyText = z.string().max(40_000).default("")
const rowId = z.string().regex(/^[\w-]{5,64}$/)
const isoInstant = z.iso.datetime({ offset: true })
export const named = z.string().min(1).max(500)
export const someText = z.string().max(4000).nullable().default(null)
export const texts = z.array(z.string().max(400)).max(20_000).default([])
export const anyRecord = z.record(z.string(), z.unknown()).default({})
/** Bytes, as PostgreSQL writes them. */
export const binary = z.string().startsWith("\\x")
export const frozen = (format: Pick<FrozenFormat<unknown>, "read">) =>
  z.unknown().refine((value) => format.read(value).ok)

/** Without a schema, the column is a text that may be empty. */
type Builder = { (): Column<typeof anyText>; <Schema extends z.ZodType>(schema: Schema): Column<Schema> }
function builderOf(holds: Holds): Builder {
  function build(): Column<typeof anyText>
  function build<Schema extends z.ZodType>(schema: Schema): Column<Schema>
  function build(schema: z.ZodType = anyText): Column {
    return { schema, holds }
  }
  return build
}

export const prose = builderOf("prose")
export const label = builderOf("label")
export const contact = builderOf("contact")
export const personal = builderOf("personal")
export const account = builderOf("account")
export const code = builderOf("code")

export const choice = <const Values extends readonly string[]>(values: Values) => code(z.enum(values))
export const id = code(rowId)
export const whole = code(z.int32().default(0))
export const count = code(z.int32().min(0).nullable().default(null))
export const flag = code(z.boolean().default(false))
export const minutes = code(z.int().min(0).max(1440))
/** One instant, or null, in the given schema. */
export const instantOf = <Schema extends z.ZodType>(schema: Schema): Column<Schema> => ({
  ...code(schema),
  time: "instant",
})
export const instant = instantOf(isoInstant)
/** An instant, or null. */
export const moment = instantOf(isoInstant.nullable().default(null))
/** An ISO day, or a list of them. */
export const day = <Schema extends z.ZodType>(schema: Schema): Column<Schema> => ({ ...code(schema), time: "day" })

/** The id of a row of `table`. */
export const of = (table: string) => ({ ...code(rowId.meta({ refers: table })), refers: table })
/** The same, or null. */
export const perhaps = (table: string) => ({
  ...code(rowId.nullable().default(null).meta({ refers: table })),
  refers: table,
})
/** A list of at most `most` such ids. The database does not check them. */
export const several = (table: string, most: number) =>
  ({
    ...code(
      z
        .array(rowId.meta({ refers: table }))
        .max(most)
        .default([]),
    ),
    refers: table,
    many: true,
  }) as const
/** The ids in the value of a column that refers to other rows. */
export const idsIn = (value: unknown): unknown[] => (Array.isArray(value) ? value : value === null ? [] : [value])
/** Marks a reference that may be null, but whose row goes with the row that it refers to. */
export const cascading = <Schema extends z.ZodType>(column: Column<Schema>): Column<Schema> => ({
  ...column,
  cascades: true,
})
/** The id of a row that may be gone, as in a record that outlives its meeting. */
export const once = (table: string) => ({ ...id, refers: table, loose: true }) as const

/** A column of a table in the event file that itself stays out of the file. */
export const leftOut = (column: Column) => ({ ...column, leftOut: true }) as const
/** A column that erasure leaves: it says who somebody else is, or the database lets nobody change it. */
export const spared = <Schema extends z.ZodType>(column: Column<Schema>): Column<Schema> => ({
  ...column,
  spared: true,
})
/** A time that stays as it is in next year's copy. */
export const unmoved = <Schema extends z.ZodType>(column: Column<Schema>): Column<Schema> => ({
  ...column,
  nextTime: "kept",
})
/** A column that is empty in next year's copy. */
export const thisTimeOnly = <Schema extends z.ZodType>(column: Column<Schema>): Column<Schema> => ({
  ...column,
  nextTime: "emptied",
})
/** A JSON value that a file keeps as it is, without the defaults of its schema, if that schema can read it. */
export const asStored = ({ schema, ...column }: Column): Column<z.ZodUnknown> => ({
  ...column,
  schema: z.unknown().refine((value) => value !== undefined && z.validate(schema, value)),
  limits: schema,
})

export const inEvent = { id, eventId: of("Event") }
export const author = { authorId: code(), authorName: account() }
