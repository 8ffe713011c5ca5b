import { z } from "zod"
import { db } from "@/lib/platform/db"
import { schemaOf } from "@/lib/platform/input"
import type { Json } from "../api/breaches"
import type { FoundAction } from "./discover"
import type { KeptRows } from "./kept-world"

type Tree = Record<string, Json>

/** What keeps a text after it has been replaced. */
const RECORDS = ["AuditEntry", "OutboxMessage", "Step"]

/** The paths of the fields of an input into which any text can be typed. */
function textFields(schema: Tree, input: unknown, path: string[] = []): string[][] {
  const own = schema.anyOf?.find((one: Tree) => one.type !== "null") ?? schema
  if (own.type === "object" && typeof input === "object" && input !== null)
    return Object.entries<Tree>(own.properties ?? {}).flatMap(([key, inner]) =>
      textFields(inner, (input as Tree)[key], [...path, key]),
    )
  if (own.type === "array" && Array.isArray(input) && input.length > 0 && own.items)
    return textFields(own.items, input[0], [...path, "0"])
  const isFree = own.type === "string" && !own.enum && !own.const && !own.pattern && !own.format
  return isFree && !/^id$|Ids?$/.test(path.findLast((key) => key !== "0") ?? "") ? [path] : []
}

const typedInto = (input: Json, [key, ...rest]: string[], text: string): Json =>
  key === undefined
    ? text
    : Object.assign(Array.isArray(input) ? [...input] : { ...input }, { [key]: typedInto(input[key], rest, text) })

const newestRevision = async () =>
  Number((await db().auditEntry.findFirst({ orderBy: { id: "desc" }, select: { id: true } }))?.id ?? 0)

/**
 * Two clerks open the same form, type into the same field, and save one after the other. Returns the fields in which the first
 * one's text was lost unasked, and those in which the second was held up.
 */
export async function twoClerks(action: FoundAction, given: unknown, world: KeptRows) {
  const found = { lost: [] as string[], held: [] as string[] }
  const schema: Tree = z.toJSONSchema(schemaOf(action.run) ?? z.null(), { io: "input", unrepresentable: "any" })
  const fields = textFields(schema, given)
  if (fields.length === 0) return found
  const save = (input: unknown, revision: number) => action.run(input, { revision, own: [] }) as Promise<Tree>
  const isStored = async (text: string) => (await world.tablesWith(text)).some((table) => !RECORDS.includes(table))

  // An action that makes a record, and also edits it when it is given its id, edits what it has just made.
  const made = (await save(given, await newestRevision())).value
  const unset = Object.keys(schema.properties ?? {}).filter((key) => /^id$|Id$/.test(key) && !(given as Tree)[key])
  const idField = unset.find((key) => key in Object(made)) ?? (made?.id ? unset[0] : undefined)
  let input: Tree = { ...(given as Tree), ...(idField ? { [idField]: made[idField] ?? made.id } : {}) }
  if (!idField) await world.restore()

  for (const [index, path] of fields.entries()) {
    const [first, second] = [`甲${"一二三四五六七八九十"[index % 10]}${"子丑寅"[Math.floor(index / 10)]}`, "乙改"]
    const opened = await newestRevision()
    const saved = await save(typedInto(input, path, first), opened)
    if (!saved.ok || !(await isStored(first))) continue
    const later = await save(typedInto(input, path, second), opened)
    if (later.question?.overwrite) found.held.push(path.join("."))
    else if (!(await isStored(first))) found.lost.push(path.join("."))
    if (typeof saved.value?.revision === "number") input = { ...input, revision: saved.value.revision }
  }
  return found
}
