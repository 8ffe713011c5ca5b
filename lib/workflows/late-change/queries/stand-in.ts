import type { Change } from "@/lib/core/contracts/change"
import { offeredPeople } from "@/lib/core/contracts/role-choice"
import { wordsOf } from "@/lib/core/contracts/words"
import { RESPONDERS } from "@/lib/workflows/publishing/queries/responders"
import type { AnswerPart } from "../schema/lines"

const say = wordsOf("lateChange")

/** The key of the choice among a change's answers. */
export const STAND_IN = "covers:all"

/** Offers one stand-in for all roles of an absent person, if they have several and send no substitute. */
export function standInParts(
  { absence, after, standInId = "" }: Omit<Change, "chosen">,
  answers: readonly AnswerPart[],
): AnswerPart[] {
  const count = answers.flatMap(({ by, lines }) => (RESPONDERS.get(by)?.passesRoles ? lines : [])).length
  if (!absence || absence.substitute || count < 2) return []
  const people = after.participants.filter(({ id, standsForId }) => id !== absence.person.id && !standsForId)
  const line = {
    key: "all",
    words: say((t) => t("standIn.line", { name: absence.person.name, count })),
    choice: {
      label: say((t) => t("standIn.title")),
      value: standInId,
      options: [{ value: "", label: say((t) => t("standIn.none")) }],
      people: offeredPeople(people),
    },
  }
  return [{ by: "covers.standIn", title: say((t) => t("standIn.title")), lines: [line] }]
}
