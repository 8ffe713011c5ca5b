import type { AnswerRef, EnteredAnswers } from "@/lib/core/people/schema/origins"
import type { AnswerChange, Wanted } from "../schema"
import { areSame, valuesOf } from "./answers"
import { nameGiven } from "./guests"

/**
 * The answers that a change gives or withdraws. `withRepeated`: also those that it only says again, which makes them the speaker's
 * own. A field that stays empty is no answer.
 */
export function listGivenAnswers({ before, wanted, stated, party }: AnswerChange, withRepeated: boolean): AnswerRef[] {
  const { reply, absentDays, guests, answers = {} } = wanted
  const isGiven = (values: readonly string[], stored: readonly string[], isStated = true): boolean =>
    (withRepeated && isStated && values.length > 0) || !areSame(values, stored)
  const replied = (state: string): string[] => (state === "NONE" ? [] : [state])
  const names = guests?.map(({ name }) => name)
  return [
    reply && isGiven(replied(reply), before.followsHost ? [] : replied(before.reply)) && "reply",
    // No absent day is the answer "all days".
    absentDays && ((withRepeated && stated.absentDays) || !areSame(absentDays, before.absentDays)) && "days",
    names && isGiven(names, party.map(nameGiven)) && "guests",
    ...Object.entries(answers).map(
      ([id, values]) => isGiven(values, valuesOf(before, id), id in (stated.answers ?? {})) && id,
    ),
  ]
    .filter((key) => typeof key === "string")
    .map((key) => ({ id: before.id, key }))
}

/**
 * Keeps a file from changing an entered answer indirectly, as when it drops the day of a session or changes a guest's host.
 * `stated`: what the file itself says of this person, which the preview has decided.
 */
export function withoutSideEffects(wanted: Wanted, stated: Omit<Wanted, "id">, entered: EnteredAnswers): Wanted {
  const own = entered.get(wanted.id)
  if (!own) return wanted
  const answers = Object.entries(wanted.answers ?? {}).filter(([id]) => !own[id] || stated.answers?.[id])
  return {
    ...wanted,
    absentDays: own.days ? stated.absentDays : wanted.absentDays,
    answers: Object.fromEntries(answers),
  }
}
