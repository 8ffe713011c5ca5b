import type { MessageKey } from "next-intl"
import type { Locale } from "@/lib/kernel/locale"
import type { Refusal } from "@/lib/kernel/outcome"
import { messageOfData, messageWith, type PlainValue, plainValues } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"

type Values = Record<string, PlainValue>

/** Invalid input of a command: a sentence, as a key below messages `commands.input`. */
export class InputError extends Error {
  constructor(
    readonly key: MessageKey<"commands.input">,
    readonly values: Values,
    /** A refusal or problem whose own text becomes the value `reason`. */
    readonly reason?: {
      namespace: "refusals" | "import" | "importer" | "venues" | "exchange"
      key: string
      values: Values
    },
  ) {
    super(key)
  }
}

/** A refusal as the reason of an InputError. */
export const reasonOf = ({ code, ...data }: Refusal): NonNullable<InputError["reason"]> => ({
  namespace: "refusals",
  key: code,
  values: Object.fromEntries(
    Object.entries(data).map(([name, value]) => [name, typeof value === "number" ? value : String(value)]),
  ),
})

/** The sentence of an InputError. */
export function inputSentence({ key, values, reason }: InputError, locale: Locale): string {
  const why =
    reason && messageOfData(wordsFor(locale, reason.namespace), reason.key, plainValues(reason.values, locale))
  const t = wordsFor(locale, "commands.input")
  return messageWith(t, key, plainValues(why === undefined ? values : { ...values, reason: why }, locale))
}

/** What catches an InputError: says its sentence, and gives the exit code for bad input. Other errors are rethrown. */
export const sayInputError =
  (locale: Locale) =>
  (error: unknown): number => {
    if (!(error instanceof InputError)) throw error
    console.error(inputSentence(error, locale))
    return 2
  }
