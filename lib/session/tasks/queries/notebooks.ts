import type { EventHead } from "@/lib/core/events/schema"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import type { PersonalReport } from "@/lib/session/documents/schema/report"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { notebookBlocks, type TimedDuty } from "../rules/papers"
import { peopleOfTask } from "../rules/task"
import type { TaskDto } from "../schema"
import { loadCardLists } from "./card-list"
import { listCardLines } from "./card-news"
import { loadPublishedToDo } from "./own-sheet"
import { loadProvisionalNote } from "./provisional-note"
import { staffChoices } from "./staff"

/** What notebooks hold beside tasks, without what is over at that moment. */
export type DutiesAt = (when: PrintMoment) => TimedDuty[]

type Notebooks = {
  readonly at: (when: PrintMoment) => PersonalReport
  /** The participations that have a task or a duty. */
  readonly people: readonly string[]
  /** The tasks whose moves of cards the notebooks list. */
  readonly cardTasks: readonly TaskDto[]
}

/** A notebook for each person who has something to do. Callers check permissions. */
export async function loadNotebooks(
  event: EventHead,
  tasks: readonly TaskDto[],
  dutiesAt: DutiesAt,
): Promise<Notebooks> {
  // Past duties count too, so that namesakes are told apart alike at any time.
  const everyDuty = dutiesAt({ now: new Date(0), locale: officeLocale() })
  const people = [...new Set([...tasks.flatMap(peopleOfTask), ...everyDuty.flatMap(({ ids }) => ids)])]
  const [cards, { leaders }, toDo, note] = await Promise.all([
    loadCardLists(event.id, tasks),
    staffChoices(event.id, people),
    loadPublishedToDo(event.id),
    loadProvisionalNote(event, tasks),
  ])
  function at(when: PrintMoment): PersonalReport {
    const { locale } = when
    const words = { t: wordsFor(locale, "tasks"), locale, zone: event.zone }
    const cardLines = new Map(Array.from(cards, ([id, list]) => [id, listCardLines(list, locale)]))
    const work = { tasks: toDo, duties: dutiesAt(when), cardLines }
    const busyIds = new Set([
      ...toDo.flatMap(({ ownerId, helperIds }) => [ownerId, ...helperIds]),
      ...work.duties.flatMap(({ ids }) => ids),
    ])
    return {
      ids: leaders.map(({ id }) => id).filter((id) => busyIds.has(id)),
      build(ids) {
        const owners = leaders.filter(({ id }) => ids.includes(id))
        const blocks = [...note(locale), ...notebookBlocks(owners, work, words)]
        return { title: words.t("paper.notebook"), subtitle: event.title, size: "a5", blocks }
      },
    }
  }
  return { at, people, cardTasks: tasks.filter(({ id }) => cards.has(id)) }
}
