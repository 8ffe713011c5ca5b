import type { HandWords } from "@/lib/core/notices/schema/by-hand"
import { factId, INVITATION, PLAN_PART } from "@/lib/core/notices/schema/heard"
import { groupedBy } from "@/lib/kernel/grouped"
import { usesChineseScript } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { NewsLine } from "@/lib/workflows/publishing/schema/news"
import type { HandLine, Matter } from "../schema"

/** What a text for several people says without names, and what that leaves for each of them. */
export type SharedPart = {
  readonly words: Pick<HandWords, "topic" | "title" | "body" | "signature" | "answerBy">
  readonly sentences: readonly string[]
  readonly leftFor: (line: HandLine) => readonly NewsLine[]
}

/** Stored messages that others may read too. A decision on leave or a suggestion is told to its person alone. */
const FOR_SEVERAL = ["notice", "reminder", "upcoming", "delay"]

export const OPENING = factId({ part: PLAN_PART, key: INVITATION })

const distinct = (texts: readonly (string | undefined)[]): string[] => [...new Set(texts.flatMap((text) => text ?? []))]

/** The sentences that tell a group one fact. Where its people have heard different things, none is named as the former. */
function sentencesFor(lines: readonly Pick<NewsLine, "forGroup" | "restated">[]): string[] {
  const shared = lines.filter(({ forGroup }) => forGroup)
  const texts = distinct(shared.map(({ forGroup }) => forGroup))
  return texts.length > 1 ? distinct(shared.map(({ forGroup, restated }) => restated ?? forGroup)) : texts
}

/** Meetings come first, each in one item with its buses. Then comes what else is arranged. */
function itemsOf(lines: readonly NewsLine[]): string[] {
  const facts = groupedBy(lines, (line) => line.factId)
  const sentences = new Map(Array.from(facts, ([id, own]) => [id, sentencesFor(own)]))
  const leadOf = ({ sequel }: NewsLine): string | undefined => sequel && sentences.get(sequel.factId)?.at(-1)
  const sequels = groupedBy(lines, leadOf)
  const leads = [...facts]
    .sort(([a], [b]) => Number(b.startsWith(PLAN_PART)) - Number(a.startsWith(PLAN_PART)))
    .flatMap(([, own]) => sentencesFor(own.filter((line) => !leadOf(line))))
  return distinct(leads).map((lead) =>
    distinct([lead, ...(sequels.get(lead) ?? []).map(({ sequel }) => sequel?.text)]).join(
      usesChineseScript(officeLocale()) ? "" : " ",
    ),
  )
}

function deadlineOf(readers: readonly HandLine[]): string | null {
  const deadlines = readers.flatMap(({ words }) => words.answerBy ?? [])
  return deadlines.find(Boolean) ?? deadlines[0] ?? null
}

function derivedPart(readers: readonly HandLine[], first: HandLine, usualTitle: string): SharedPart {
  const openings = readers.flatMap(({ news }) => (news?.opening?.forGroup ? news.opening : []))
  // The text of a change has the whole time and place, so it also serves those who are newly invited.
  const changes = openings.filter(({ isFirst }) => !isFirst)
  const [body = ""] = sentencesFor(changes.length > 0 ? changes : openings)
  const lines = [...new Set(readers.flatMap(({ news }) => news?.lines ?? []))]
  const sentences = itemsOf(lines)
  const sharedFacts = new Set(lines.flatMap((line) => (line.forGroup ? line.factId : [])))
  const leftFor = ({ news }: HandLine): NewsLine[] => {
    const { opening, lines: own = [] } = news ?? {}
    const left = own
      .filter(({ forGroup }) => !forGroup)
      .map((line) => (line.besideGroup && !sharedFacts.has(line.factId) ? { ...line, besideGroup: undefined } : line))
    if (!opening || opening.forGroup || (body && opening.restated)) return left
    return [
      { factId: OPENING, text: opening.body, isPrivate: true },
      ...own.map((line) => ({ ...line, isPrivate: true })),
    ]
  }
  const titles = distinct(readers.map(({ words }) => words.title))
  const title = (changes[0] ?? openings[0])?.title ?? (titles.length > 1 ? usualTitle : first.words.title)
  const { topic, signature } = first.words
  return { words: { topic, signature, title, body, answerBy: body ? deadlineOf(readers) : null }, sentences, leftFor }
}

function storedPart(readers: readonly HandLine[], first: HandLine): SharedPart {
  const { words } = readers.find((line) => line.words.body === line.words.fullText) ?? first
  const textsOf = (line: HandLine): string[] => line.words.lines.map(({ text }) => text)
  const sentences = textsOf(first).filter((text) => readers.every((other) => textsOf(other).includes(text)))
  // The group's text asks the units for their names itself.
  const leftFor = (line: HandLine): NewsLine[] =>
    [...line.earlier, ...(line.words.wanted ? [] : textsOf(line))]
      .filter((text) => !sentences.includes(text))
      .map((text) => ({ factId: "", text, isPrivate: true }))
  return { words: { ...words, answerBy: deadlineOf(readers) }, sentences, leftFor }
}

/** What can be said to these `readers` of a matter together. Null where it is not for several to read. */
export function sharedPart(
  { open, rest }: Matter,
  readers: readonly HandLine[],
  usualTitle: string,
): SharedPart | null {
  const first = readers.find(({ words }) => words.topic !== "")
  if (!first || open.length + rest.length < 2) return null
  if (first.news)
    return first.subject === "plan" || first.kind === "staff" ? derivedPart(readers, first, usualTitle) : null
  return FOR_SEVERAL.includes(first.kind) ? storedPart(readers, first) : null
}
