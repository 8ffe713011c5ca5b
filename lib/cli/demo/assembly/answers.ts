import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import type { Question, QuestionKind } from "@/lib/core/guest-list/schema"
import { setAnswerCells } from "@/lib/core/guest-list/store/edit"
import { saveReplyForm } from "@/lib/core/guest-list/store/form"
import { saveQuestion } from "@/lib/core/guest-list/store/questions"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { must } from "../must"

const PLACES = 20
const GUESTS = { "Amelia Abbott": "Sam Abbott", "Martin Hale": "+1" }

/** Two guests, the dishes of the dinner, and two workshops with a limit, of which one is full. The reply form is open. */
export async function collectAnswers(organiser: UserActor, eventId: string): Promise<void> {
  const now = clock.now()
  const sessions = await db().meeting.findMany({ where: { eventId } })
  async function ask(
    label: string,
    kind: QuestionKind,
    labels: readonly string[],
    places: number | null,
  ): Promise<Question> {
    const options = labels.map((option) => {
      const meetingIds = sessions.filter(({ title }) => title.endsWith(option)).map(({ id }) => id)
      return { id: null, label: option, places, meetingIds }
    })
    const { id } = must(
      label,
      await saveQuestion(organiser, { eventId, id: null, label, kind, isAsked: true, options }, now),
    )
    return must(
      label,
      (await loadQuestions(db(), eventId)).find((question) => question.id === id),
    )
  }
  const set = async (people: readonly { id: string }[], column: string, value = ""): Promise<unknown> =>
    must(
      column,
      await setAnswerCells(organiser, { eventId, ids: people.map(({ id }) => id), column, values: [value] }, now),
    )
  const listed = await loadAttendees(db(), eventId)
  for (const [name, guest] of Object.entries(GUESTS))
    await set(
      listed.filter((person) => person.name === name),
      "guests",
      guest,
    )

  const plain = {
    eventId,
    category: "DEPUTY",
    rank: null,
    group: { isNot: null },
    person: { isPlaceholder: false },
  } as const
  const members = await db().participation.findMany({ where: plain, orderBy: { listNumber: "asc" } })
  const workshop = await ask("Saturday workshop", "CHOICE", ["Healthy soil", "Winning grants"], PLACES)
  await set(members.slice(0, PLACES + 2), workshop.id, workshop.options[0]?.id)
  await set(members.slice(PLACES + 2, PLACES + 16), workshop.id, workshop.options[1]?.id)

  await set(members.slice(0, PLACES + 16), "reply", "COMING")

  const diners = await db().participation.findMany({
    where: { eventId, person: { isPlaceholder: false } },
    orderBy: { listNumber: "asc" },
  })
  const meal = await ask("Main course", "MEAL", ["Beef", "Salmon", "Risotto"], null)
  const dishOf = (at: number): number => (diners[at]?.diet === "" ? at % 2 : 2)
  for (const [dish, { id }] of meal.options.entries())
    await set(
      diners.filter((_, at) => dishOf(at) === dish),
      meal.id,
      id,
    )
  must(
    "reply form",
    await saveReplyForm(organiser, { eventId, isOpen: true, lastDay: "", mostGuests: 1, guestsAtId: "" }, now),
  )
}
