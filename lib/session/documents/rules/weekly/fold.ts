import { groupedBy } from "@/lib/kernel/grouped"

/** A meeting of a session, before parallel meetings are merged. */
export type SessionMeeting = {
  id: string
  parentId: string | null
  title: string
  from: number
  to: number
  place: string
  people: string
  chair: string
  note: string
  session: string
  contested: boolean
  draft: boolean
}
/** Headings: meetings without a time that only group others. */
export type Heading = { title: string; people: string }

export type FoldedMeeting = Omit<SessionMeeting, "place" | "parentId"> & { places: string[] }

const unique = (texts: readonly string[]): string[] => [...new Set(texts.filter((text) => text !== ""))]
const PEOPLE_NAMED = 3

/**
 * Merges meetings under one heading at exactly the same time into one entry, with the heading's title and all places
 * (各代表团审议 in nine rooms). A single meeting keeps its own title. Sorted by time, then in the given order.
 */
export function foldMeetings(
  meetings: readonly SessionMeeting[],
  headings: ReadonlyMap<string, Heading>,
  words: { comma: string; andOthers: string },
): FoldedMeeting[] {
  const groups = groupedBy(meetings, ({ id, parentId, from, to }) =>
    parentId !== null && headings.has(parentId) ? `${parentId} ${from} ${to}` : id,
  )
  return [...groups.values()]
    .flatMap((group): FoldedMeeting[] => {
      const [first] = group
      if (!first) return []
      const { parentId, place: _, ...rest } = first
      if (group.length === 1) return [{ ...rest, places: unique([first.place]) }]
      const heading = headings.get(parentId ?? "")
      const people = unique(group.map((item) => item.people))
      const named =
        people.slice(0, PEOPLE_NAMED).join(words.comma) + (people.length > PEOPLE_NAMED ? words.andOthers : "")
      return [
        {
          ...rest,
          title: heading?.title ?? first.title,
          places: unique(group.map((item) => item.place)),
          people: heading?.people || named,
          chair: "",
          note: unique(group.map((item) => item.note)).join(words.comma),
          contested: group.some((item) => item.contested),
        },
      ]
    })
    .sort((a, b) => a.from - b.from)
}
