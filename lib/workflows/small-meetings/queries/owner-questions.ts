import { traitsOf } from "@/lib/core/events/rules/assembly"
import { personsNamed } from "@/lib/core/people/queries/joinable"
import type { UserActor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { AS_NEW, type MeetingForm } from "../schema"
import type { NameQuestion } from "../schema/people"
import { possibleOwners } from "./start"

type Account = { id: string; displayName: string }

/** The key of the answer that says whose account it is. */
const accountAnswerKey = (userId: string): string => `account ${userId}`

/** Asks which namesake of the directory an account without a record belongs to. Null when there is none without an account. */
export async function accountQuestion(
  tx: Tx,
  actor: UserActor,
  { id, displayName: name }: Account,
  answers: MeetingForm["answers"],
): Promise<NameQuestion | null> {
  const namesakes = await personsNamed(tx, actor, [name])
  const tied = await tx.user.findMany({ where: { personId: { in: namesakes.map((person) => person.id) } } })
  const candidates = namesakes
    .filter((person) => !tied.some(({ personId }) => personId === person.id))
    .map((person) => ({ personId: person.id, name: person.name, unit: person.unit, post: person.post }))
  if (candidates.length === 0) return null
  const key = accountAnswerKey(id)
  const given = answers[key] ?? ""
  const answer = given === AS_NEW || candidates.some(({ personId }) => personId === given) ? given : ""
  return { key, name, reason: "account", candidates, mayBeNew: true, answer }
}

/** The questions about the owners of the key tasks. An owner whose one namesake is `listed` is taken for that person in this meeting. */
export async function ownerQuestions(
  tx: Tx,
  actor: UserActor,
  { owners, answers }: Pick<MeetingForm, "owners" | "answers">,
  listed: readonly string[],
): Promise<NameQuestion[]> {
  const ownerIds = Object.values(owners).flatMap((id) => id || (traitsOf().hasSecretariat ? actor.id : []))
  const questions: NameQuestion[] = []
  for (const user of await possibleOwners(actor, tx)) {
    if (user.personId || !ownerIds.includes(user.id)) continue
    const question = await accountQuestion(tx, actor, user, answers)
    if (question && question.candidates.filter(({ personId }) => listed.includes(personId)).length !== 1)
      questions.push(question)
  }
  return questions
}
