/** A part of an OpenAPI description, or of an answer. */
export type Json = ReturnType<typeof JSON.parse>

const resolved = (whole: Json, part: Json): Json =>
  part?.$ref
    ? part.$ref
        .split("/")
        .slice(1)
        .reduce((at: Json, key: string) => at?.[key], whole)
    : part

const typesOf = (schema: Json): string[] => [schema.type ?? schema.anyOf?.flatMap(typesOf) ?? []].flat()
const lacking = (all: readonly string[] = [], among: readonly string[] = []): string[] =>
  all.filter((name) => !among.includes(name))

/** The parameters of an operation as the properties of one object. */
const parametersOf = ({ parameters = [] }: Json): Json => ({
  properties: Object.fromEntries(parameters.map((parameter: Json) => [parameter.name, parameter.schema])),
  required: parameters.filter((parameter: Json) => parameter.required).map((parameter: Json) => parameter.name),
})

/** What in the description `now` would break a client that was written for `was`. */
export function breaches(was: Json, now: Json): string[] {
  /** `sent`: the client sends it, so it may become wider. What the client reads may become narrower, and gain values. */
  function ofSchema(place: string, before: Json, after: Json, sent: boolean): string[] {
    const [old, fresh] = [resolved(was, before), resolved(now, after)]
    if (!old) return []
    if (!fresh) return [`${place} is gone`]
    const [narrow, wide] = sent ? [old, fresh] : [fresh, old]
    const tighter = [
      ...["maxLength", "maxItems", "maximum"].filter(
        (limit) => fresh[limit] < (old[limit] ?? Number.POSITIVE_INFINITY),
      ),
      ...["minLength", "minItems", "minimum"].filter(
        (limit) => fresh[limit] > (old[limit] ?? Number.NEGATIVE_INFINITY),
      ),
      ...["pattern", "default"].filter((rule) => JSON.stringify(fresh[rule]) !== JSON.stringify(old[rule])),
      ...(fresh.enum && !old.enum ? ["enum"] : []),
    ]
    return [
      ...lacking(typesOf(narrow), typesOf(wide)).map((type) => `${place} differs in the type ${type}`),
      ...(old.format === fresh.format ? [] : [`${place} has another format`]),
      ...lacking(old.enum, fresh.enum ?? old.enum).map((value) => `${place} has lost the value ${value}`),
      ...lacking(wide.required, narrow.required).map((name) => `${place}.${name} is ${sent ? "required" : "optional"}`),
      ...(sent ? tighter.map((rule) => `${place} has another ${rule}`) : []),
      ...ofSchema(`${place}[]`, old.items, fresh.items, sent),
      ...Object.keys(old.properties ?? {}).flatMap((name) =>
        ofSchema(`${place}.${name}`, old.properties[name], fresh.properties?.[name], sent),
      ),
    ]
  }
  const bodyOf = (whole: Json, part: Json): Json => Object.values<Json>(resolved(whole, part)?.content ?? {})[0]?.schema
  const ofOperation = (place: string, old: Json, fresh: Json, sent: boolean): string[] =>
    fresh
      ? [
          ...(`${old.operationId} ${old.tags}` === `${fresh.operationId} ${fresh.tags}`
            ? []
            : [`${place} has another name or area`]),
          ...ofSchema(`${place} parameters`, parametersOf(old), parametersOf(fresh), sent),
          ...ofSchema(`${place} body`, bodyOf(was, old.requestBody), bodyOf(now, fresh.requestBody), sent),
          ...Object.keys(old.responses).flatMap((status) =>
            fresh.responses[status]
              ? ofSchema(
                  `${place} ${status}`,
                  bodyOf(was, old.responses[status]),
                  bodyOf(now, fresh.responses[status]),
                  false,
                )
              : [`${place} ${status} is gone`],
          ),
        ]
      : [`${place} is gone`]
  return ["paths", "webhooks"].flatMap((part) =>
    Object.entries<Json>(was[part]).flatMap(([path, methods]) =>
      Object.keys(methods).flatMap((method) =>
        ofOperation(`${method} ${path}`, methods[method], now[part][path]?.[method], part === "paths"),
      ),
    ),
  )
}
