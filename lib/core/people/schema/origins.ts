/**
 * Who gave an answer. PERSON: the attendee, or whoever answers for them on a link. UNKNOWN: no record says who. An answer has at most
 * one origin of each source, and the one that comes last here counts, so undoing an edit uncovers the origin before it.
 */
export const ANSWER_SOURCES = ["FILE", "UNKNOWN", "PERSON", "ORGANISER"] as const
export type AnswerSource = (typeof ANSWER_SOURCES)[number]

/** The fields of the list that attendees fill in themselves. */
export const ANSWERED_FIELDS = ["diet", "accessNeeds"] as const
export type AnsweredField = (typeof ANSWERED_FIELDS)[number]

/** The answers that belong to no question. */
export const ANSWER_PARTS = ["reply", "days", "guests", "partner", ...ANSWERED_FIELDS] as const

/** One answer of one participation. `key`: one of `ANSWER_PARTS`, or the id of a question. */
export type AnswerRef = { readonly id: string; readonly key: string }

/** `day`: the ISO day in the event's zone; "" if it is not known. */
export type Origin = { readonly source: AnswerSource; readonly day: string }

/** By participation id and then by key, the answers that no file gave. */
export type EnteredAnswers = ReadonlyMap<string, Readonly<Record<string, Origin | undefined>>>
