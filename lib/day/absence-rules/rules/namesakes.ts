import { nameKey, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { groupedBy } from "@/lib/kernel/grouped"
import { phrases } from "@/lib/kernel/listed"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type Assumption, type FileRecord, PERSON_TRAITS, type RegisterNote } from "../schema/record"
import { someOf } from "./notes"

/** Remarks that lists add to anybody's name. Others (大, 小, 城关) are there to tell namesakes apart. */
const DESCRIBES = /^(?:(?:[男女]|\p{Script=Han}{1,4}族)[,，、\s]*)+$/u

const remarkOf = ({ person }: FileRecord): string => splitAnnotation(person).annotation
const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].filter((text) => text !== "")
const unclear = ({ sheet, row }: FileRecord, name: string, count: number) =>
  refuse({ code: "attendance_person_unclear", sheet, row, name, count })
const assuming = (record: FileRecord, code: Assumption): FileRecord => ({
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
 * must be filled in all their rows. Refuses attendance_person_unclear.
 */
export function toldApart(all: readonly FileRecord[]): Outcome<{ records: FileRecord[]; notes: RegisterNote[] }> {
  const named = new Map<FileRecord, FileRecord>()
  const joined: string[] = []
  const apart: string[] = []
  const keys = new Map(distinct(all.map(({ person }) => person)).map((person) => [person, nameKey(person)]))
  for (const namesakes of groupedBy(all, ({ person }) => keys.get(person)).values()) {
    const { name } = splitAnnotation(namesakes[0]?.person ?? "")
    const valuesOf = (trait: (typeof PERSON_TRAITS)[number]) => distinct(namesakes.map(({ traits }) => traits[trait]))
    const telling = PERSON_TRAITS.filter((trait) => valuesOf(trait).length > 1)
    for (const trait of telling) {
      const lacking = namesakes.find(({ traits }) => traits[trait] === "")
      if (lacking) return unclear(lacking, name, valuesOf(trait).length)
    }
    const people = new Set<string>()
    for (const own of groupedBy(namesakes, ({ traits }) => telling.map((trait) => traits[trait]).join("\n")).values()) {
      const spellings = distinct(own.map(({ person }) => person))
      const isOne = spellings.length > 1 && isOnePerson(own)
      if (isOne) joined.push(...spellings)
      const hasUnit = own.some(({ traits }) => traits.unit !== "")
      for (const record of own) {
        const traits = telling.map((trait) => record.traits[trait])
        const remark = phrases(distinct([isOne ? "" : remarkOf(record), ...traits]), "zh-CN")
        let known = { ...record, person: remark === "" ? name : `${name}（${remark}）` }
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
  return accept({ records: all.map((record) => named.get(record) ?? record), notes })
}

type ListedPerson = Readonly<Record<"personId" | "name" | "plainName" | "unit" | "groupName", string>>

/**
 * Turns the names of a file into the person ids of a list. Two people of the file never become one of the list. Refuses
 * attendance_person_unclear.
 */
export function matchedTo(people: readonly ListedPerson[], all: readonly FileRecord[]): Outcome<FileRecord[]> {
  const byName = groupedBy(people, ({ plainName }) => nameKey(plainName))
  const taken = new Set<string>()
  const matched: FileRecord[] = []
  for (const [name, own] of groupedBy(all, ({ person }) => person)) {
    const [first] = own
    if (!first) continue
    const remark = remarkOf(first)
    const places = distinct([...own.flatMap(({ traits }) => [traits.unit, traits.group]), ...remark.split("，")])
    const fits = (person: ListedPerson): boolean =>
      (remark !== "" && splitAnnotation(person.name).annotation === remark) ||
      places.some((place) => person.unit === place || person.groupName.startsWith(place))
    const namesakes = byName.get(nameKey(name)) ?? []
    const [only, other] = namesakes.length === 1 ? namesakes : namesakes.filter(fits)
    if (!only || other) return unclear(first, name, namesakes.length)
    if (taken.has(only.personId)) return unclear(first, name, 2)
    taken.add(only.personId)
    const differs = places.some((place) => !DESCRIBES.test(place)) && !fits(only)
    for (const record of own)
      matched.push({ ...(differs ? assuming(record, "unitDiffers") : record), person: only.personId })
  }
  return accept(matched)
}
