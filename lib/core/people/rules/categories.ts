import type { Translator } from "next-intl"
import { ASSEMBLIES, type Assembly, usualEventType } from "@/lib/core/events/rules/assembly"
import { CATEGORIES, type Category } from "../schema"

const OF_CONGRESS: readonly Category[] = CATEGORIES.filter((category) => category !== "SPEAKER")
const OF_ORDINARY_EVENT: readonly Category[] = ["DEPUTY", "SPEAKER", "INVITED", "STAFF"]

/** The categories that people of this kind of event can have. Outside an event, the office's usual kind counts. */
export const possibleCategories = (assembly: Assembly = usualEventType()): readonly Category[] =>
  ASSEMBLIES[assembly].followsCongressRules ? OF_CONGRESS : CATEGORIES

/** The categories that a form offers for a person: the usual ones, and those that are `inUse`. */
export function offeredCategories(assembly: Assembly = usualEventType(), inUse: readonly string[] = []): Category[] {
  const usual = ASSEMBLIES[assembly].followsCongressRules ? OF_CONGRESS : OF_ORDINARY_EVENT
  return [...new Set([...usual, ...CATEGORIES.filter((category) => inUse.includes(category))])]
}

export const categoryLabel = (category: Category, assembly: Assembly, t: Translator<"people">): string =>
  !ASSEMBLIES[assembly].followsCongressRules && (category === "DEPUTY" || category === "INVITED")
    ? t(`ordinaryCategory.${category}`)
    : t(`category.${category}`)
