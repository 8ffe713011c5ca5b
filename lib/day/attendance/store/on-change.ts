import type { AnswerLine, EventState, OnChange, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { hasLeftList, isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { mandatesOf } from "@/lib/core/presence/queries/mandates"
import { barredAt, deputiesInOffice, outOfOffice } from "@/lib/core/presence/rules/mandates"
import { comingTo } from "@/lib/core/presence/rules/meeting-lists"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { quorumOf } from "../rules/quorum"

const say = wordsOf("attendance")

/** Sign-in sheets are printed from the published version. This says what will differ on them. */
const lists: Responder = {
  title: () => say((t) => t("onChange.lists")),
  async answer({ what, subject, absence, meetings: { length: count } }) {
    const values = { count, name: (absence?.substitute ?? subject).name }
    const kind = absence?.bar ? "barred" : what === "days" ? "time" : what
    return { lines: count === 0 ? [] : [{ key: "lists", words: say((t) => t(`onChange.listsOf.${kind}`, values)) }] }
  },
}

/** How many deputies are expected at each plenary before and after. Meetings with the same figures share a line. */
const quorum: Responder = {
  title: () => say((t) => t("onChange.quorum")),
  async answer({ absence, event, now, meetings, before, after }, tx) {
    if (!absence) return { lines: [] }
    const mandates = await mandatesOf(event.id, tx)
    const out = outOfOffice(mandates, now)
    const deputies = before.participants.filter(
      (person) =>
        person.category === "DEPUTY" &&
        !person.standsForId &&
        !isPlaceholder(person) &&
        (out.has(person.id) || !hasLeftList(person)),
    )
    const { deputiesInOffice: set } = event.settings
    const needed = quorumOf(deputiesInOffice(set, deputies.length, out), event.settings)
    const barred = barredAt(mandates, now)
    const voters = new Set(deputies.map(({ id }) => id).filter((id) => !barred.has(id)))
    const expected = ({ id, ...own }: MeetingPlan, { participants, presence, meetings: all }: EventState): number => {
      const meeting = all.find((other) => other.id === id) ?? { id, ...own }
      const coming = comingTo(meeting, indexRoster(participants), presence, ["ATTEND", "CHAIR", "SPEAK"])
      return coming.filter((person) => voters.has(person)).length
    }
    const figures = (needed === 0 ? [] : meetings.filter(isPlenary)).map((meeting) => ({
      title: meeting.title,
      was: expected(meeting, before),
      is: expected(meeting, after),
    }))
    const lines = [...groupedBy(figures, ({ was, is }) => `quorum ${was} ${is}`)].map(([key, alike]): AnswerLine => {
      const [{ was, is } = { was: 0, is: 0 }] = alike
      const titles = alike.map(({ title }) => title)
      const values = { was, is, needed, same: String(was === is), enough: String(is >= needed) }
      const words = say((t, locale) => t("onChange.expected", { ...values, titles: listed(titles, locale) }))
      return { key, words, tone: is >= needed ? undefined : "warning" }
    })
    return { lines }
  },
}

export const onChange = { lists, quorum } satisfies OnChange
