import { breaches, type Json } from "../api/breaches"
import { addTo, lostFrom, type Surface } from "./compare"

/** The types that a schema names, at every depth. A field that stops naming its type may bring anything. */
function typedFields(api: Json, schema: Json, at: string): string[] {
  if (!schema) return []
  if (schema.$ref) return typedFields(api, api.components.schemas[schema.$ref.split("/").at(-1)], at)
  return [
    ...(schema.type || schema.anyOf ? [`${at} has a type`] : []),
    ...typedFields(api, schema.items, `${at}[]`),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, inner]) => typedFields(api, inner, `${at}.${name}`)),
  ]
}

/** The media types and headers of a request or an answer. */
const envelopeOf = (part: Json, at: string): string[] => [
  ...Object.keys(part?.content ?? {}).map((type) => `${at} as ${type}`),
  ...Object.keys(part?.headers ?? {}).map((name) => `${at} with the header ${name}`),
]

function factsOf(api: Json, operation: Json, isWebhook: boolean): string[] {
  const { parameters = [], requestBody, responses, security = api.security } = operation
  const fieldsIn = (part: Json, at: string): string[] =>
    typedFields(api, Object.values<Json>(part?.content ?? {})[0]?.schema, at)
  const answers = Object.entries<Json>(responses).flatMap(([status, answer]) => {
    const shared = answer.$ref && api.components.responses[answer.$ref.split("/").at(-1)]
    return [...envelopeOf(shared ?? answer, status), ...fieldsIn(shared ?? answer, status)]
  })
  return [
    `security ${JSON.stringify(security)}`,
    ...parameters.map((parameter: Json) => `${parameter.name} in the ${parameter.in}`),
    ...(requestBody?.required ? [] : ["no body is needed"]),
    ...envelopeOf(requestBody, "body"),
    ...(isWebhook ? fieldsIn(requestBody, "body") : []),
    ...answers,
  ]
}

/** What `breaches` does not look at: where the API is, how a client signs in, and how the values travel. */
function transportSurface(api: Json): Surface {
  const surface: Surface = {}
  addTo(
    surface,
    "servers",
    api.servers.map(({ url }: Json) => url),
  )
  const schemes = Object.entries<Json>(api.components.securitySchemes)
  addTo(
    surface,
    "signing in",
    schemes.map(([name, { type, scheme }]) => `${name} by ${type} ${scheme}`),
  )
  for (const part of ["paths", "webhooks"])
    for (const [path, methods] of Object.entries<Json>(api[part]))
      for (const [method, operation] of Object.entries(methods))
        addTo(surface, `${method} ${path}`, factsOf(api, operation, part === "webhooks"))
  return surface
}

/** What in the OpenAPI description `now` breaks a program that was written for `recorded`. Additions are not reported. */
export const apiChanges = (recorded: Json, now: Json): string[] => [
  ...breaches(recorded, now),
  ...lostFrom(transportSurface(recorded), transportSurface(now)).map((fact) => `${fact} no longer holds`),
]
