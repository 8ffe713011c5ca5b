import { z } from "zod"

const text = z.string().nullish()
const guid = z.string().regex(/^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$/)
const whole = z.number().int()
/** Read, or refused with its text, by the same rules as in XML. */
const written = z.union([z.string(), z.number()]).transform(String)

/** Both spellings used by the variants of the format are accepted. */
const person = z
  .looseObject({
    id: z.union([whole, z.string()]).optional(),
    guid: guid.nullish(),
    code: z.string().optional(),
    name: text,
    public_name: text,
  })
  .refine((names) => (names.public_name ?? names.name ?? "").trim() !== "", { path: ["name"] })

/** An event, as strict as the public schema for the fields we use. Published files often break it in the others. */
export const frabJsonEvent = z.looseObject({
  guid,
  id: whole.min(1),
  date: written,
  start: z.string().regex(/^([01]?[0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9])?$/),
  duration: written,
  end: z.string().optional(),
  room: text,
  title: z.string(),
  subtitle: text,
  type: text,
  track: text,
  language: text,
  abstract: text,
  description: text,
  persons: z.array(person).max(500).default([]),
})

export const frabJsonDay = z.looseObject({
  date: z.string().regex(/^\d{4}-\d{2}-\d{2}$/),
  rooms: z.record(z.string(), z.array(z.unknown())),
})

export const frabJsonFile = z.looseObject({
  schedule: z.looseObject({
    conference: z.looseObject({
      title: z.string(),
      time_zone_name: z.string().optional(),
      days: z.array(z.unknown()).max(400),
    }),
  }),
})
