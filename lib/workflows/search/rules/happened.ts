/** What a search can say of a person, and the kind of late change it means. */
const SAID = {
  leave: ["请假", "缺席", "不能参加", "on leave", "absent"],
  substitute: ["委托出席", "委托", "substitute"],
} as const
const KINDS = ["leave", "substitute"] as const

/** "王伟 请假" → the name and the late change. Null for any other search. */
export function happenedIn(query: string): { name: string; what: (typeof KINDS)[number] } | null {
  const text = query.trim()
  for (const what of KINDS) {
    const word = SAID[what].find((ending) => text.toLowerCase().endsWith(ending))
    const name = word ? text.slice(0, -word.length).trim() : ""
    if (name !== "") return { name, what }
  }
  return null
}
