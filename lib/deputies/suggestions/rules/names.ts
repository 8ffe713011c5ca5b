import { nameKey, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ListedDeputy } from "../schema/intake"

/** A name as staff type it: with the delegation, or else the unit, where the list has a namesake. */
export function deputyLabel(deputy: ListedDeputy, all: readonly ListedDeputy[]): string {
  const namesakes = all.filter(({ name, personId }) => name === deputy.name && personId !== deputy.personId)
  if (namesakes.length === 0) return deputy.name
  const sharesDelegation = namesakes.some(({ delegation }) => delegation === deputy.delegation)
  return `${deputy.name}（${sharesDelegation ? deputy.delegation + deputy.unit : deputy.delegation || deputy.unit}）`
}

/** The names of a line of signatures. Spaces divide names, but not the two characters of one, nor the words of a Latin one. */
export function splitNames(written: string): string[] {
  const names: string[] = []
  for (const [entry] of written.matchAll(/(?:[^、，,;；\n（(]|[（(][^）)\n]{0,120}[）)]?)+/g)) {
    const words = /[a-z]/i.test(entry) ? [entry.trim()] : entry.trim().split(/\s+/)
    const first = names.length
    for (const word of words.filter(Boolean)) {
      const last = names.length > first ? (names.at(-1) ?? "") : ""
      const joins = last !== "" && (/^[（(]/.test(word) || Array.from(last).length === 1)
      if (joins) names[names.length - 1] = last + word
      else names.push(word)
    }
  }
  return names
}

/** The one deputy whom a typed name means. `input`: the field that a refusal names. */
export function deputyNamed(typed: string, all: readonly ListedDeputy[], input: string): Outcome<ListedDeputy> {
  const key = nameKey(typed)
  const exact = all.filter(({ name }) => nameKey(name) === key)
  const namesakes = exact.length > 0 ? exact : all.filter(({ name }) => `${nameKey(name)}代表` === key)
  const { annotation } = splitAnnotation(typed)
  const labelled = namesakes.filter((deputy) => deputyLabel(deputy, all) === typed)
  const annotated = namesakes.filter(({ delegation, unit }) => annotation && (delegation + unit).includes(annotation))
  const [deputy, other] = [labelled, annotated].find((some) => some.length > 0) ?? namesakes
  if (!deputy) return refuse({ code: "signer_not_listed", input, name: typed })
  if (!other) return accept(deputy)
  const labels = namesakes.map((namesake) => deputyLabel(namesake, all))
  return refuse({ code: "signer_has_namesakes", input, name: typed, labels })
}
