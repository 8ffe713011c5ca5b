import type { Kind } from "../../schema/list"
import type { Doubt } from "../../schema/preview"

/** A longer text is no word for a value, and is not asked about. */
const LONGEST_WORD = 30

/** `words`: each value's label is the message `<words>.<value>`. `label`: the message that names the field. */
export type Choices<Value extends string> = {
  readonly values: readonly Value[]
  readonly words: string
  readonly label: string
}

/** Which of these values a text means. */
export const whichValue = ({ values, words, label }: Choices<string>, text: string): Doubt => ({
  key: `value:${label}:${text.replace(/\s/g, "")}`,
  code: "value",
  data: { value: text, field: { word: label } },
  options: values.map((id) => ({ id, label: { word: `${words}.${id}` } })),
})

/** One of a few values. A word that `meant` does not know is asked about. */
export const choice = <Value extends string>(
  choices: Choices<Value>,
  meant: (text: string) => Value | undefined,
): Kind<Value> => ({
  holds: "one of a few words; others are asked about",
  read({ text, ask, fail, show }) {
    const known = meant(text)
    if (!known && text.length > LONGEST_WORD) return fail("unknown_value", { value: text.slice(0, LONGEST_WORD) })
    const answer = known ?? ask(whichValue(choices, text))
    const value = choices.values.find((each) => each === answer)
    if (value) show({ word: `${choices.words}.${value}` })
    return value
  },
})
