/** One term of a body. `lastDay`: null while no end is set. */
export type Term = {
  readonly id: string
  readonly name: string
  readonly kind: string
  readonly term: string
  readonly lastDay: string | null
  readonly previousId: string | null
}

export type TermRefusal = { readonly code: "term_ended" | "term_not_begun"; readonly day: string }

/** A term within a title: 第十七届, 17届. */
export const TERM_IN_TITLE = /第?[一二三四五六七八九十\d]{1,3}届/u

/** A title that names the term `from`, with `to` in its place. */
export function retitle(title: string, from: string, to: string): string {
  const named = TERM_IN_TITLE.exec(to)?.[0]
  if (named && TERM_IN_TITLE.test(title))
    return title.replace(TERM_IN_TITLE, (old) => (old.startsWith("第") ? named : named.replace("第", "")))
  return from === "" ? title : title.replace(from, () => to)
}

/** The name of a body without its term. */
export const bareName = ({ name, term }: Pick<Term, "name" | "term">): string =>
  name.replace(TERM_IN_TITLE, "").replace(term, "").trim()

export const hasEnded = ({ lastDay }: Term, day: string): boolean => lastDay !== null && lastDay < day

/** The last day of a membership: its own, or that of its term if that is earlier. */
export const untilInTerm = (untilDay: string | null, lastDay: string | null): string | null =>
  lastDay !== null && (untilDay === null || lastDay < untilDay) ? lastDay : untilDay

/**
 * The term that follows. A body that was archived by hand is followed by the next one of its name, or by the only newer congress or
 * standing committee. `terms`: oldest first.
 */
function nextTerm(terms: readonly Term[], body: Term): Term | undefined {
  if (body.lastDay === null) return undefined
  const newer = terms.slice(terms.indexOf(body) + 1)
  const unlinked = newer.filter(({ kind, previousId }) => kind === body.kind && previousId === null)
  const isOnly = unlinked.length === 1 && ["congress", "standing"].includes(body.kind)
  return (
    newer.find(({ previousId }) => previousId === body.id) ??
    unlinked.find((other) => isOnly || bareName(other) === bareName(body))
  )
}

/** The id of a body's newest term. It is the same for all terms of the body. */
export function latestTermId(terms: readonly Term[], bodyId: string): string {
  const body = terms.find(({ id }) => id === bodyId)
  const next = body && nextTerm(terms, body)
  return next ? latestTermId(terms, next.id) : bodyId
}

/** All terms of a body, oldest first. */
export function termsOfBody(terms: readonly Term[], bodyId: string): Term[] {
  const latestId = latestTermId(terms, bodyId)
  return terms.filter(({ id }) => latestTermId(terms, id) === latestId)
}

/** The id of the body's term on an ISO day, or `bodyId` if all have ended. */
export const termIdOn = (terms: readonly Term[], bodyId: string, day: string): string =>
  termsOfBody(terms, bodyId).find((term) => !hasEnded(term, day))?.id ?? bodyId
