import type { Translator } from "next-intl"
import { factId } from "@/lib/core/notices/schema/heard"
import type { HandLine, Matter } from "../schema"
import { namerOf } from "./lines"
import type { ToldPart } from "./settle"

/** The text for the staff's own group, and what it tells each of them. */
export type StaffText = { readonly text: string; readonly parts: readonly ToldPart[] }

const isDuty = (id: string): boolean => id.startsWith("tasks ") || id.startsWith("shifts ")

const dutiesOf = ({ news }: HandLine): string[] =>
  (news?.lines ?? []).filter((line) => isDuty(line.factId)).map(({ text }) => text)

function dutyPart(line: HandLine): ToldPart {
  const isWhole = !line.news?.opening && dutiesOf(line).length === line.news?.lines.length
  return { line, isWhole, rows: isWhole ? line.heard : line.heard.filter((row) => isDuty(factId(row))) }
}

/** The news of tasks and shifts after people's names, which the attendees' group never reads. Null if nobody has any. */
export function staffText(matter: Matter, t: Translator<"byHand">): StaffText | null {
  const readers = matter.open.filter((line) => dutiesOf(line).length > 0)
  const [first] = readers
  if (!first) return null
  const nameOf = namerOf(matter)
  const ownLines = (line: HandLine): string[] => {
    const texts = dutiesOf(line)
    const names = nameOf(line)
    if (texts.length === 1) return texts.map((text) => t("text.byName", { names, text }))
    return [t("text.greeting", { name: names }), ...texts.map((text, at) => t("text.item", { number: at + 1, text }))]
  }
  const head = t("text.head", { topic: first.words.topic, title: t("text.duties") })
  return {
    text: [head, ...readers.flatMap(ownLines), ...first.words.signature].join("\n"),
    parts: readers.map(dutyPart),
  }
}
