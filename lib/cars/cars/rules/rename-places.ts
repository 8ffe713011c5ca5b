const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")

/** A name in an alphabet is not a part of a longer word, an id, a key or an address. */
const wholeName = (name: string): string =>
  `${/^\w/.test(name) ? "(?<![\\w@/.-])" : ""}${literal(name)}${/\w$/.test(name) ? "(?![\\w@]|[./-]\\w)" : ""}`

/**
 * Renames places in the texts of a stored value. `renamed`: by old name. `all`: the names of the other places, which stay even if
 * they contain an old name.
 */
export function withPlacesRenamed(
  renamed: ReadonlyMap<string, string>,
  all: readonly string[],
): (stored: unknown) => unknown {
  const old = [...renamed.keys()]
  const longer = all.filter((other) => old.some((name) => other.includes(name)))
  const names = [...old, ...longer].sort((a, b) => b.length - a.length)
  const pattern = new RegExp(names.map(wholeName).join("|"), "g")
  return (stored) =>
    JSON.parse(JSON.stringify(stored), (_, value) =>
      typeof value === "string" ? value.replace(pattern, (name) => renamed.get(name) ?? name) : value,
    )
}
