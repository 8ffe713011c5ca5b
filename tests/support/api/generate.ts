import { pickerOf, randomOf } from "../random"
import type { Json } from "./breaches"
import { inDays } from "./client"

const ODD: readonly unknown[] = [
  null,
  true,
  -1,
  0.5,
  2 ** 31,
  1e308,
  "",
  " ",
  "\0",
  "\ud800",
  "𠮷",
  "%",
  "'",
  "{a}",
  "x".repeat(5000),
  [],
  [null],
  {},
]
const ODD_TIMES = [
  "0000-01-01T00:00:00Z",
  "1900-01-01T00:00:00+14:00",
  "2999-12-31T23:59:59-12:00",
  "2027-02-30T09:00:00Z",
  "2027-01-01",
]
const WORDS = [
  "王伟",
  "财政局",
  "a",
  "13800000009",
  "2030-01-31",
  "0001-01-01",
  "9999-12-31",
  "3个月",
  "第一项\n第二项",
  "（）",
]

/** The kept ids that suit a field or a path, by a part of its name. */
const SUITING: readonly [RegExp, string[]][] = [
  [/room/, ["room"]],
  [/person|people|owner|rider|observer|chair|liaison/i, ["wang", "li"]],
  [/fromId|toId|place/, ["place"]],
  [/bod/, ["body"]],
  [/car-/, ["request"]],
  [/follow/, ["item"]],
]

/** Makes requests from the description of an operation: valid ones with ids that exist, and ones with a part spoiled. */
export function requestsFrom(seed: number, ids: Readonly<Record<string, string>>) {
  const random = randomOf(seed)
  const pick = pickerOf(random)
  const idFor = (name: string): string => {
    const suiting =
      SUITING.find(([pattern]) => pattern.test(name))?.[1] ?? Object.keys(ids).filter((key) => name.includes(key))
    return ids[pick(suiting.length > 0 && random(10) > 0 ? suiting : Object.keys(ids))] ?? ""
  }
  function valueFor(schema: Json, name: string, spoil: () => boolean): unknown {
    if (spoil()) return pick(schema.format?.startsWith("date") ? ODD_TIMES : ODD)
    if (schema.enum) return pick(schema.enum)
    if (schema.anyOf) return valueFor(pick(schema.anyOf), name, spoil)
    switch (pick([schema.type].flat())) {
      case "object":
        return Object.fromEntries(
          Object.entries<Json>(schema.properties)
            .filter(([key]) => schema.required?.includes(key) || random(4) === 0)
            .map(([key, inner]) => [key, valueFor(inner, key, spoil)]),
        )
      case "array":
        return Array.from({ length: 1 + random(2) }, () => valueFor(schema.items, name, spoil))
      case "integer":
        return pick([schema.minimum ?? 0, schema.maximum ?? 0, 1])
      case "boolean":
        return random(2) === 0
      case "null":
        return null
      default:
        if (schema.format === "date-time")
          return inDays(8, `${(/ends|back|to/.test(name) ? 16 : 10) + random(6)}:${pick(["00", "30"])}`)
        if (schema.format === "email") return "a@example.org"
        if (/Ids?$/.test(name) && name !== "externalId") return idFor(name)
        return random(8) === 0 ? "长".repeat(schema.maxLength ?? 1) : pick(WORDS)
    }
  }
  const inAddress = (value: unknown): string => new URLSearchParams({ v: String(value) }).toString().slice(2)
  return (method: string, path: string, operation: Json, valid: boolean): { line: string; body?: string } => {
    const spoil = (): boolean => !valid && random(6) === 0
    const address = path.replace(
      /([\w-]+)\/\{\w+\}/g,
      (_, plural) => `${plural}/${spoil() ? inAddress(pick(ODD)) : idFor(plural)}`,
    )
    const search = (operation.parameters ?? [])
      .filter((parameter: Json) => parameter.in === "query" && (parameter.required || random(3) === 0))
      .map(({ name, schema }: Json) => `${name}=${inAddress(valueFor(schema, name, spoil))}`)
    const schema = operation.requestBody?.content["application/json"].schema
    return {
      line: `${method.toUpperCase()} ${address}?${search.join("&")}`,
      body: schema && JSON.stringify(valueFor(schema, "", spoil)),
    }
  }
}
