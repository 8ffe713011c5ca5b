import { groupedBy } from "@/lib/kernel/grouped"

/** Papers space out short names, as in 王　伟. */
const withoutSpaces = (text: string): string => text.replace(/\s/g, "")

/** The different texts in the data of a file, one on each line and without spaces. Pictures and bytes are left out. */
export function collectText(content: unknown): string {
  const texts = new Set<string>()
  const visit = (value: unknown): void => {
    if (typeof value === "string" && !/^(?:<svg|\\x)/.test(value)) texts.add(value)
    if (typeof value === "object" && value !== null && !ArrayBuffer.isView(value))
      for (const inner of Object.values(value)) visit(inner)
  }
  visit(content)
  return [...texts].map(withoutSpaces).join("\n")
}

/** The people whom a collected text names, with namesakes in one group. A name inside a longer one does not count, nor one of a single character. */
export function findNamed<P extends { readonly name: string }>(text: string, people: readonly P[]): (readonly P[])[] {
  const byName = groupedBy(people, ({ name }) => withoutSpaces(name))
  const names = [...byName.keys()].filter((name) => name.length > 1).sort((a, b) => b.length - a.length)
  const byStart = groupedBy(names, (name) => name.slice(0, 2))
  const found = new Set<string>()
  let end = 0
  for (let at = 0; at < text.length; at++) {
    const name = byStart.get(text.slice(at, at + 2))?.find((candidate) => text.startsWith(candidate, at))
    if (!name || at + name.length <= end) continue
    found.add(name)
    end = at + name.length
  }
  return [...byName].filter(([name]) => found.has(name)).map(([, namesakes]) => namesakes)
}
