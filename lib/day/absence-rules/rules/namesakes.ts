import { nameKey, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { groupedBy } from "@/lib/kernel/grouped"
import { phrases } from "@/lib/kernel/listed"
import { type Assumption, type FileRecord, PERSON_TRAITS, type RegisterNote } from "../schema/record"
import { someOf } from "./notes"

/** Remarks that lists add to anybody's name. Others (大, 小, 城关) are there to tell namesakes apart. */
export const DESCRIBES = /^(?:(?:[男女]|\p{Script=Han}{1,4}族)[,，、\s]*)+$/u

const remarkOf = ({ person }: FileRecord): string => splitAnnotation(person).annotation
const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].filter((text) => text !== "")
export const assuming = <Read extends FileRecord>(record: Read, code: Assumption): Read => ({
  ...record,
  assumed: [...record.assumed, code],
})

/** 罗小雪（女） and 罗小雪 are one person, unless both are listed for one meeting or the remarks contradict each other. */
function isOnePerson(own: readonly FileRecord[]): boolean {
  const remarks = distinct(own.map(remarkOf))
  const words = distinct(remarks.flatMap((remark) => remark.match(/[男女]|\p{Script=Han}{1,4}族/gu) ?? []))
  const sexes = words.filter((word) => word.length === 1).length
  if (!remarks.every((remark) => DESCRIBES.test(remark)) || sexes > 1 || words.length - sexes > 1) return false
  const meetings = groupedBy(own, ({ date, meeting }) => date + meeting)
  return [...meetings.values()].every((there) => new Set(there.map(remarkOf)).size === 1)
}

/**
 * Gives each person of a file one name, and namesakes different ones: 王伟（城关）. A column in which people of one name differ
 * must be filled in all their rows. The records that lack it are `unclear`.
 */
export function toldApart<Read extends FileRecord>(
  all: readonly Read[],
): { records: Read[]; unclear: Read[]; notes: RegisterNote[] } {
  const named = new Map<Read, Read>()
  const joined: string[] = []
  const apart: string[] = []
  const keys = new Map(distinct(all.map(({ person }) => person)).map((person) => [person, nameKey(person)]))
  for (const namesakes of groupedBy(all, ({ person }) => keys.get(person)).values()) {
    const { name } = splitAnnotation(namesakes[0]?.person ?? "")
    const valuesOf = (trait: (typeof PERSON_TRAITS)[number]) => distinct(namesakes.map(({ traits }) => traits[trait]))
    const telling = PERSON_TRAITS.filter((trait) => valuesOf(trait).length > 1)
    const clear = namesakes.filter(({ traits }) => telling.every((trait) => traits[trait] !== ""))
    const people = new Set<string>()
    for (const own of groupedBy(clear, ({ traits }) => telling.map((trait) => traits[trait]).join("\n")).values()) {
      const spellings = distinct(own.map(({ person }) => person))
      const isOne = spellings.length > 1 && isOnePerson(own)
      if (isOne) joined.push(...spellings)
      const hasUnit = own.some(({ traits }) => traits.unit !== "")
      for (const record of own) {
        const traits = telling.map((trait) => record.traits[trait])
        const remark = phrases(distinct([isOne ? "" : remarkOf(record), ...traits]), "zh-CN")
        let known: Read = { ...record, person: remark === "" ? name : `${name}（${remark}）` }
        if (isOne) known = assuming(known, "otherSpelling")
        if (hasUnit && record.traits.unit === "") known = assuming(known, "unitMissing")
        named.set(record, known)
        people.add(known.person)
      }
    }
    if (people.size > 1) apart.push(...people)
  }
  const notes = Object.entries({ joined, apart })
    .filter(([, names]) => names.length > 0)
    .map(([code, names]) => ({ code, data: { names: someOf(names) } }))
  const unclear = all.filter((record) => !named.has(record))
  return { records: all.flatMap((record) => named.get(record) ?? []), unclear, notes }
}
