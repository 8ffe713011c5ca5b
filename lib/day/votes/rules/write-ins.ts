import { folded } from "@/lib/core/names/rules/folded"
import { normaliseName, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { Recent } from "@/lib/kernel/recent"
import type { BoxCount, CountFault } from "../schema/count"

// 另选人 (地方组织法 art. 28). The tellers of each box write their names down by themselves, so one person has several spellings.

type NameParts = { readonly name: string; readonly remark: string }

/** Each name is compared with many others. */
const knownParts = new Recent<NameParts>(2000)

function partsOf(written: string): NameParts {
  const known = knownParts.get(written)
  if (known) return known
  const { name, annotation } = splitAnnotation(written)
  return knownParts.set(written, { name: folded(name), remark: folded(annotation) })
}

/** False for two names, and for namesakes with different remarks: 王伟（城关） is not 王伟（东山）, but may be 王伟. */
export function mayBeSamePerson(name: string, other: string): boolean {
  const a = partsOf(name)
  const b = partsOf(other)
  return a.name === b.name && (a.remark === b.remark || a.remark === "" || b.remark === "")
}

const writeInsOf = (boxes: readonly BoxCount[]) =>
  boxes.flatMap(({ id: box, posts }) =>
    Object.entries(posts).flatMap(([post, { others }]) =>
      Object.entries(others).map(([name, votes]) => ({ box, post, name, votes })),
    ),
  )

/** The sheets with one spelling for write-ins that differ only in spaces, dots, width or case: the first plain one, if any. */
export function withOneSpelling(boxes: readonly BoxCount[]): BoxCount[] {
  const keyOf = (name: string): string => JSON.stringify(partsOf(name))
  const spellings = new Map<string, string>()
  for (const { name } of writeInsOf(boxes)) {
    const known = spellings.get(keyOf(name))
    if (known === undefined || (known !== name && known !== normaliseName(known) && name === normaliseName(name)))
      spellings.set(keyOf(name), name)
  }
  const added = (others: Readonly<Record<string, number>>): Record<string, number> => {
    const sums = new Map<string, number>()
    for (const [written, votes] of Object.entries(others)) {
      const name = spellings.get(keyOf(written)) ?? written
      sums.set(name, (sums.get(name) ?? 0) + votes)
    }
    return Object.fromEntries(sums)
  }
  return boxes.map((box) => ({
    ...box,
    posts: Object.fromEntries(
      Object.entries(box.posts).map(([post, counted]) => [post, { ...counted, others: added(counted.others) }]),
    ),
  }))
}

/** Write-ins without a remark beside namesakes with one. Only the tellers can say whether 罗雪 is 罗雪（女）. */
export function ambiguousWriteIns(boxes: readonly BoxCount[]): CountFault[] {
  const all = writeInsOf(boxes).map((writeIn) => ({ ...writeIn, parts: partsOf(writeIn.name) }))
  const keyOf = ({ post, parts }: (typeof all)[number]): string => JSON.stringify([post, parts.name])
  const remarked = new Set(all.filter(({ parts }) => parts.remark !== "").map(keyOf))
  return all
    .filter((writeIn) => writeIn.parts.remark === "" && remarked.has(keyOf(writeIn)))
    .map(({ box, post, name, votes }) => ({
      code: "write_in_ambiguous",
      box,
      post,
      difference: votes,
      candidate: name,
    }))
}
