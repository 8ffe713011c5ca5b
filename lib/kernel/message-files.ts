export type Words = { [key: string]: string | Words }

/** The groups as one. Throws when two hold a message under the same key, because one of them would be lost. */
function joined(groups: readonly Words[], path: string): Words {
  const all: Words = {}
  const shared = new Map<string, Words[]>()
  for (const group of groups)
    for (const [key, added] of Object.entries(group)) {
      const known = all[key]
      if (known === undefined) all[key] = added
      else if (typeof known === "object" && typeof added === "object")
        shared.set(key, [...(shared.get(key) ?? [known]), added])
      else throw new Error(`two files of messages hold ${path}${key}`)
    }
  for (const [key, inner] of shared) all[key] = joined(inner, `${path}${key}.`)
  return all
}

/**
 * All messages of a language from its files: "core/people.json" holds the namespace "people". What a file has under `addsTo` joins
 * other namespaces, so that a noun keeps its refusals, the titles of its checks and its audit words in its own file.
 */
export function gatherWords(files: readonly (readonly [name: string, words: Words])[]): Words {
  const own: Words = {}
  const added: Words[] = []
  const named = files.map(([file, words]) => ({ name: file.replace(/^.*[\\/]|\.json$/g, ""), words }))
  for (const { name, words: all } of named.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const { addsTo, ...words } = all
    if (name in own) throw new Error(`two files of messages are named ${name}`)
    if (Object.keys(words).length > 0) own[name] = words
    if (typeof addsTo === "object") added.push(addsTo)
  }
  return joined([own, ...added], "")
}
