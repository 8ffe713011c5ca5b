import type { z } from "zod"
import { JSON_LIMITS, type JsonLimits } from "@/lib/kernel/json/measure"
import { type JsonReading, parseJson, shapedJson } from "@/lib/kernel/json/read"
import type { Locale } from "@/lib/kernel/locale"
import type { Refusal } from "@/lib/kernel/outcome"
import { InputError, inputSentence, reasonOf } from "../input-error"
import { orBadInput } from "../plain-command"
import { bytesOf } from "./bytes"

type JsonFile = {
  value: unknown
  /** The file, or a part of it, in this shape. Throws InputError with the place and the line. */
  read: <S extends z.ZodType>(shape: S, input?: JsonReading) => z.output<S>
}

/** Says on the standard error what was passed over in a file. */
export function sayJsonNote(file: string, note: Refusal, locale: Locale): void {
  console.error(inputSentence(new InputError("note", { file }, reasonOf(note)), locale))
}

/** Parses a JSON file whose shape depends on what it holds. Throws InputError. */
export function openJson(file: string, locale: Locale, limits: JsonLimits = JSON_LIMITS): JsonFile {
  const input = orBadInput(file, parseJson(bytesOf(file, limits.mb), limits))
  for (const note of input.notes) sayJsonNote(file, note, locale)
  return {
    value: input.value,
    read: (shape, fields) => {
      const { data, notes } = orBadInput(file, shapedJson(input, shape, fields))
      for (const note of notes) sayJsonNote(file, note, locale)
      return data
    },
  }
}

/** Reads a JSON file of this shape, and names its unknown keys. Throws InputError with the place and the line. */
export const readJson = <S extends z.ZodType>(
  file: string,
  shape: S,
  locale: Locale,
  input?: JsonReading,
): z.output<S> => openJson(file, locale).read(shape, input)
