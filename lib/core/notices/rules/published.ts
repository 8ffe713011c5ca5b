import type { Translator } from "next-intl"
import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"

/** Title and text of the notice that a version is published. */
export function publishedWords(
  number: number,
  assembly: Assembly,
  t: Translator<"notices">,
): { title: string; body: string } {
  const values = { number, numbered: ASSEMBLIES[assembly].mailsVersionNumber ? "yes" : "no" }
  return {
    title: t(number === 1 ? "published.title" : "published.changedTitle", values),
    body: t(number === 1 ? "published.first" : "published.changed", values),
  }
}
