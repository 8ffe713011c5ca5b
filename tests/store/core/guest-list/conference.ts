import { importRoomsFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { guestListFor } from "@/lib/core/guest-list/queries/table"
import { ownReplyInput } from "@/lib/core/guest-list/schema"
import { setAnswerCells } from "@/lib/core/guest-list/store/edit"
import { saveReplyForm } from "@/lib/core/guest-list/store/form"
import { db } from "@/lib/platform/db"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { importPeople } from "@/lib/workflows/editing/store/aside"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { answerReplyForm } from "@/lib/workflows/personal-page/store/reply"
import { loadPending } from "@/lib/workflows/review/queries/pending"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { createSession } from "@/lib/workflows/start/store/session"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { LONDON } from "@/tests/support/office-profile"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { makeUser } from "@/tests/support/users"

export const NOW = new Date("2027-01-04T09:00:00Z")
export const [THURSDAY, FRIDAY] = ["2027-01-14", "2027-01-15"]

const programme = (places) => `Date,Start,End,Session,Room,Capacity
${THURSDAY},09:30,10:30,Keynote,Hall,
${THURSDAY},11:00,12:00,Maps,Hall,${places}
${THURSDAY},11:00,12:00,Coins,Studio,
${THURSDAY},14:00,15:00,Panel,Hall,
${THURSDAY},19:00,21:00,Dinner,Refectory,
${FRIDAY},11:00,12:00,Closing plenary,Hall,`

/** An empty conference of two days, and the ways to change and to read its guest list. Questions and options go by their labels. */
export async function conference() {
  await saveOfficeProfile(LONDON)
  const actor = await makeUser("planner", "ADMINISTRATOR")
  const details = { title: "Forum", shortTitle: "", startsOn: THURSDAY, endsOn: FRIDAY, zone: LONDON.zone }
  const { eventId } = accepted(await createSession(actor, details))
  accepted(await importRoomsFile(actor, Buffer.from("Room,Capacity\nHall,300\nStudio,300\nRefectory,300"), "rooms.csv"))
  const event = async () => (await eventFor(actor, eventId)).event
  const idOf = async (name) => (await db().participation.findFirstOrThrow({ where: { eventId, person: { name } } })).id
  const fileOf = (text, answers = {}) => ({ eventId, answers, file: { name: "people.csv", bytes: Buffer.from(text) } })
  const preview = async (text, answers) => accepted(await previewImport(actor, fileOf(text, answers)))
  async function byIds(answers) {
    const questions = await loadQuestions(db(), eventId)
    return Object.fromEntries(
      Object.entries(answers).map(([label, values]) => {
        const { id, options } = questions.find((question) => question.label === label)
        return [id, [values].flat().map((value) => options.find((option) => option.label === value)?.id ?? value)]
      }),
    )
  }
  const linkOf = async (name) =>
    accepted(await linkTokensFor(actor, eventId, [await idOf(name)]))[0]
      .path.split("/")
      .at(-1)
  const delegateOf = async (name) => delegateByToken(await linkOf(name))
  const list = (reader = actor) => guestListFor(reader, eventId, { columns: "" }, "en")
  async function publish() {
    const number = (await db().planVersion.count({ where: { eventId, status: "PUBLISHED" } })) + 1
    return accepted(
      await publishDraft(actor, { eventId, draftRevision: (await event()).draftRevision, number, answerBy: null }, NOW),
    )
  }
  /** The kinds of the parts that the review would list. */
  const unpublished = async () =>
    (await loadPending(db(), await event(), await latestPublished(db(), eventId), NOW)).changes.flatMap(({ parts }) =>
      parts.map(({ kind }) => kind),
    )
  return {
    ...{ actor, eventId, event, idOf, preview, byIds, linkOf, delegateOf, list },
    async addPeople(text, answers) {
      const { digest } = await preview(text, answers)
      return importPeople(actor, { ...fileOf(text, answers), digest })
    },
    addProgramme: async (places = "") =>
      accepted(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(programme(places)), "programme.csv")),
    publish,
    unpublished,
    publishIfChanged: async () => (await unpublished()).length > 0 && publish(),
    openForm: async (settings = {}) =>
      accepted(
        await editPlan(saveReplyForm)(
          actor,
          { eventId, isOpen: true, lastDay: "", mostGuests: 1, guestsAtId: "", ...settings },
          NOW,
        ),
      ),
    async setCell(name, label, given) {
      const own = ["reply", "days", "guests", "partner"].includes(label)
      const [column, values] = own ? [label, [given].flat()] : Object.entries(await byIds({ [label]: given }))[0]
      return editPlan(setAnswerCells)(actor, { eventId, ids: [await idOf(name)], column, values }, NOW)
    },
    async answer(name, { answers = {}, ...given }, now = NOW) {
      const reply = { reply: "COMING", guests: [], diet: "", accessNeeds: "", ...given, answers: await byIds(answers) }
      return editPlan(answerReplyForm)(await delegateOf(name), ownReplyInput.parse(reply), now)
    },
    /** What their phone shows, without what they are excused from. */
    schedule: async (name) =>
      (await ownPart(await delegateOf(name))).entries
        .filter(({ removed, away }) => !removed && !away)
        .map(({ title }) => title),
    /** By name, the texts of the table's cells by their headings. */
    async table() {
      const { rows, added } = await list()
      const cellsOf = ({ cells }) =>
        added.flatMap(({ id, label }) =>
          cells[id] ? [[label, cells[id].note ? `${cells[id].text} (${cells[id].note})` : cells[id].text]] : [],
        )
      return Object.fromEntries(rows.map((row) => [row.name, Object.fromEntries(cellsOf(row))]))
    },
    async undo(redo = false) {
      const { id } = await db().step.findFirstOrThrow({ where: { eventId, area: "people" }, orderBy: { id: "desc" } })
      return editPlan(undoOrRedo)(actor, { eventId, stepId: String(id), redo })
    },
  }
}
