import { type HandWords, WITHDRAWN } from "../schema/by-hand"

/** Without the lines about what is over at the minute `now`. A message that has no others has lapsed, and stays whole for the record. */
export function withoutPast(words: HandWords, now: number): HandWords {
  const lines = words.lines.filter(({ until = Infinity }) => until > now)
  return lines.length > 0 ? { ...words, lines } : words
}

/** A message without what it says about the things that have `ended`. Null when it says nothing of them. */
export function withoutVoid(words: HandWords, ended: readonly (string | undefined)[]): HandWords | null {
  const isVoid = ({ about, until }: Pick<HandWords, "about" | "until">): boolean =>
    Boolean(about) && until !== WITHDRAWN && ended.includes(about)
  if (!isVoid(words) && !words.lines.some(isVoid)) return null
  const lines = words.lines.map((line) => (isVoid(line) ? { ...line, until: WITHDRAWN } : line))
  return isVoid(words) || lines.every(({ until }) => until === WITHDRAWN)
    ? { ...words, until: WITHDRAWN }
    : { ...words, lines }
}

/** What each of a person's messages about one subject, oldest first, still has to say. A line is void once a later one is about the same, or says the same. */
export function stillToSay(messages: readonly HandWords[]): string[][] {
  const all = messages.map(({ title, body, lines }): HandWords["lines"] =>
    lines.length > 0 ? lines : [{ text: body || title }],
  )
  return all.map((sentences, at) => {
    const later = all.slice(at + 1).flat()
    return sentences
      .filter(
        ({ text, about }) => !later.some((next) => next.text === text || (Boolean(about) && next.about === about)),
      )
      .map(({ text }) => text)
  })
}
