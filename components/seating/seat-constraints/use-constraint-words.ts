"use client"

import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { seatWords } from "@/components/seating/seat-map/seat-words"
import type { Constraint, Where, Who } from "@/lib/seating/schema/constraint"
import type { ConstraintsDto } from "@/lib/seating/schema/constraints-page"
import type { Infeasible } from "@/lib/seating/schema/infeasible"
import { useSeatingWords } from "../seat-editor/use-words"

/** The number of names shown before "and n more". */
const SHOWN = 4

/** Thousands of people and seats are indexed only when a sentence needs them. */
function lazily<T>(make: () => T): () => T {
  let made: { value: T } | null = null
  return () => {
    made ??= { value: make() }
    return made.value
  }
}

/** Formats requirements, results and proofs as sentences. */
export function useConstraintWords(plan: Pick<ConstraintsDto, "people" | "groups" | "seats" | "tables">) {
  const t = useTranslations("constraints")
  const assembly = useAssembly()
  const venues = useTranslations("venues")
  const { category: categories } = useSeatingWords()
  const personOf = lazily(() => new Map(plan.people.map((person) => [person.id, person])))
  const groupOf = lazily(() => new Map(plan.groups.map((group) => [group.id, group.name])))
  const seatOf = lazily(() => new Map(plan.seats.map((seat) => [seat.id, seat])))
  const tableOf = lazily(() => new Map(plan.tables.map((table) => [table.id, table.label])))
  const areaOf = lazily(() => new Map(plan.seats.map((seat) => [seat.area, seat.sectionName])))

  // "together" and "apart" mean one thing at tables and another in rows.
  const atTables = plan.tables.length > 0 ? plan.seats.filter(({ table }) => table !== undefined).length : 0
  const furniture = atTables === 0 ? "rows" : atTables === plan.seats.length ? "tables" : "both"

  const listed = (words: readonly string[], more: "andMore" | "andMorePeople" = "andMore"): string =>
    words.length > SHOWN
      ? t(more, { names: words.slice(0, SHOWN).join(t("comma")), count: words.length })
      : words.join(t("comma"))
  const name = (id: string): string => personOf().get(id)?.shownName ?? t("gone")
  const people = (ids: readonly string[]): string =>
    ids.length === 0 ? t("nobody") : listed(ids.map(name), "andMorePeople")
  const groups = (ids: readonly string[]): string =>
    ids.length === 0 ? t("everyDelegation", { assembly }) : listed(ids.map((id) => groupOf().get(id) ?? t("gone")))
  const who = (meant: Who): string => {
    const all = [
      ...meant.categories.map((category) => t("all", { what: categories(category) })),
      ...meant.groups.map((id) => groupOf().get(id) ?? t("gone")),
      ...meant.traits.map((trait) => t(`traits.${trait}`)),
      ...meant.people.map(name),
    ]
    return all.length === 0 ? t("nobody") : listed(all)
  }
  const rowLabel = (area: string, index: number): string =>
    plan.seats.find((seat) => seat.area === area && seat.rowIndex === index)?.rowLabel ?? String(index + 1)
  const where = (meant: Where): string => {
    const all = [
      ...meant.areas.map((area) => areaOf().get(area) ?? t("gone")),
      ...meant.rows.map(({ area, from, to }) =>
        t("rows", {
          area: area === "0" ? "none" : (areaOf().get(area) ?? t("gone")),
          from: rowLabel(area, from),
          to: rowLabel(area, to),
          same: from === to ? "yes" : "no",
        }),
      ),
      ...meant.tables.map((id) => t("table", { label: tableOf().get(id) ?? t("gone") })),
      ...meant.seats.map((id) => seat(id)),
    ]
    return all.length === 0 ? t("nowhere") : listed(all)
  }
  const seat = (id: string): string => {
    const found = seatOf().get(id)
    return found ? seatWords(venues, found) : t("gone")
  }

  const sentence = (constraint: Constraint): string => {
    switch (constraint.kind) {
      case "zone":
      case "keepOut":
        return t(`sentences.${constraint.kind}`, { who: who(constraint.who), where: where(constraint.where) })
      case "near":
        return t("sentences.near", { who: who(constraint.who), target: constraint.target, within: constraint.within })
      case "nextTo":
      case "together":
        return t(`sentences.${constraint.kind}`, { people: people(constraint.people), furniture })
      case "apart":
        return t("sentences.apart", { people: people(constraint.people), distance: constraint.distance, furniture })
      case "reserve":
        return t("sentences.reserve", { groups: groups(constraint.groups), seats: constraint.seats, assembly })
      case "contiguous":
      case "headsInFront":
        return t(`sentences.${constraint.kind}`, { groups: groups(constraint.groups) })
      case "tellers":
        return t("sentences.tellers", {
          people: people(constraint.people),
          candidates: constraint.candidates.length,
          within: constraint.within,
        })
      default:
        return t(`sentences.${constraint.kind}`)
    }
  }

  const fact = ({ fact: proof }: Infeasible): string => {
    const { ids, ...figures } = proof
    const named = proof.code === "block_too_small" ? groups(ids) : ids.length > 0 ? people(ids) : "none"
    return t(`facts.${proof.code}`, { people: 0, seats: 0, steps: 0, ...figures, names: named })
  }
  return { t, assembly, furniture, name, people, who, where, seat, sentence, fact, listed }
}
