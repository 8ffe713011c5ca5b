import { parseArgs } from "node:util"
import { z } from "zod"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { InputError, inputSentence, reasonOf } from "./input-error"
import { localeOf } from "./language"

type Shape = z.ZodObject<Record<string, z.ZodType>>

/** An option without a value. */
export const flagOption = z.boolean().default(false)

/** An option that may be given several times. */
export const listOption = z.array(z.string()).default([])

function readOptions<S extends Shape>(argv: string[], shape: S): z.output<S> {
  const options = Object.entries(shape.shape).map(([name, schema]) => [
    name,
    {
      type: schema === flagOption ? "boolean" : "string",
      multiple: schema === listOption,
      ...(name === "output" ? { short: "o" } : {}),
    },
  ])
  let given: Record<string, unknown>
  try {
    const { values, positionals } = parseArgs({
      args: argv,
      allowPositionals: "words" in shape.shape,
      options: { ...Object.fromEntries(options), lang: { type: "string" } },
    })
    given = { ...values, words: positionals }
  } catch (error) {
    throw new InputError("option", { problem: (error as Error).message })
  }
  const read = shape.safeParse(given)
  if (read.success) return read.data
  const name = String(read.error.issues[0]?.path[0])
  throw new InputError("option", {
    problem: name === "words" ? String(given.words) || "FILE" : `--${name} ${given[name] ?? ""}`.trim(),
  })
}

/** What was read from a file. Throws InputError with the words of a refusal. */
export function orBadInput<T>(file: string, outcome: Outcome<T>): T {
  if (outcome.ok) return outcome.value
  throw new InputError("unreadable", { file }, reasonOf(outcome.refusal))
}

/**
 * A command whose options are the fields of `shape`; the field `words` takes what is no option. Bad input is one sentence and
 * exit code 2.
 */
export const plainCommand =
  <S extends Shape>(usage: string, shape: S, work: (asked: z.output<S>, locale: Locale) => Promise<number> | number) =>
  async (argv: string[]): Promise<number> => {
    const locale = localeOf(argv)
    if (argv.includes("--help")) {
      console.log(usage)
      return 0
    }
    try {
      return await work(readOptions(argv, shape), locale)
    } catch (error) {
      if (!(error instanceof InputError)) throw error
      console.error(inputSentence(error, locale))
      if (error.key === "option") console.error(usage)
      return 2
    }
  }
