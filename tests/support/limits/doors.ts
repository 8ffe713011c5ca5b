import { z } from "zod"
import { FORMS } from "@/app/p/[link]/forms/forms"
import { groupedBy } from "@/lib/kernel/grouped"
import { schemaOf } from "@/lib/platform/input"
import { BODY_SECONDS } from "@/lib/platform/request-body"
import { limitsOf } from "@/lib/platform/route"
import { discoverActions } from "../actions/discover"
import { discoverRoutes } from "../routes/discover"
import { type InputLimit, n, size } from "./table"

/** What each route takes, as its door says. */
export async function postLimits(): Promise<InputLimit[]> {
  const posts = (await discoverRoutes()).filter(({ method }) => method !== "GET" && method !== "HEAD")
  return posts.map(({ name, run }) => {
    const { bytes = 0, seconds = BODY_SECONDS } = limitsOf(run) ?? {}
    return { input: `\`${name}\``, size: size(bytes), rate: `all of it within ${seconds} s` }
  })
}

/** A text or a list in the input of an action. `most`: null when nothing but the size of the request bounds it. */
type TypedField = { place: string; name: string; kind: "text" | "list"; most: number | null }

/** Texts of a fixed form, such as days, are short by that form: their schema refuses a long one. */
const LONG = ["x", "1", "王"].map((letter) => letter.repeat(100_000))

function fieldsIn(shape: z.core.$ZodType, path: readonly string[]): TypedField[] {
  const field = { place: path.join("."), name: path.findLast((part) => part !== "*") ?? "" }
  const { def } = shape._zod
  const limit = def.checks
    ?.map((check) => Reflect.get(check._zod.def, "maximum") ?? Reflect.get(check._zod.def, "length"))
    .find((most) => typeof most === "number")
  if (def.type === "string") {
    if (limit === undefined && LONG.every((text) => !z.safeParse(shape, text).success)) return []
    return [{ ...field, kind: "text", most: limit ?? null }]
  }
  if (shape instanceof z.ZodArray)
    return [{ ...field, kind: "list", most: limit ?? null }, ...fieldsIn(shape.element, [...path, "*"])]
  if (shape instanceof z.ZodObject)
    return Object.entries<z.ZodType>(shape.shape).flatMap(([key, part]) => fieldsIn(part, [...path, key]))
  if (shape instanceof z.ZodRecord) return fieldsIn(shape.valueType, [...path, "*"])
  if (shape instanceof z.ZodUnion) return shape.options.flatMap((option) => fieldsIn(option, path))
  if (shape instanceof z.ZodIntersection)
    return [shape.def.left, shape.def.right].flatMap((side) => fieldsIn(side, path))
  if (shape instanceof z.ZodPipe) {
    const [given, then] = [fieldsIn(shape.in, path), fieldsIn(shape.out, path)]
    return given.every(({ most }) => most !== null) && given.length > 0 ? given : then.length > 0 ? then : given
  }
  const wrapped = "innerType" in def ? def.innerType : undefined
  return wrapped instanceof z.ZodType ? fieldsIn(wrapped, path) : []
}

/** Every text and list that the actions of the office and the forms of personal links take. */
export async function typedFields(): Promise<TypedField[]> {
  const doors = [...(await discoverActions()), ...Array.from(FORMS, ([name, run]) => ({ name, run }))]
  return doors.flatMap(({ name, run }) => {
    const schema = schemaOf(run)
    return schema ? fieldsIn(schema, [name]) : []
  })
}

/** Names, titles, notes and reasons are shorter than this, and too many to be listed. */
const LISTED = 5000

export async function typedLimits(): Promise<InputLimit[]> {
  const long = (await typedFields()).filter(({ kind, most }) => kind === "text" && (most ?? 0) > LISTED)
  const rows = [...groupedBy(long, ({ most }) => most ?? 0)].sort(([a], [b]) => a - b)
  return [
    {
      input: "Any field of a form: each has its own limit, and its refusal names it",
      size: n`${LISTED} characters at most, except those below`,
    },
    ...rows.map(([most, fields]) => ({
      input: [
        ...new Set(fields.map(({ place, name }) => `\`${name}\` of ${place.split(".")[0]?.replace(/Action$/, "")}`)),
      ].join(", "),
      size: n`${most} characters`,
    })),
  ]
}
