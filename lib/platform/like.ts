import type { Prisma } from "@/lib/generated/prisma/client"

// Prisma turns `contains`, `startsWith` and a case-insensitive `equals` into LIKE or ILIKE without escaping the text.

/** A text in which the wildcards of LIKE stand for themselves. */
export const escapeLike = (text: string): string => text.replace(/[\\%_]/g, "\\$&")

type TextFilter = Pick<Prisma.StringFilter, "contains" | "mode"> & { in?: string[] }

/** A filter for exactly this text, in any case of letters. With `in`, Prisma compares lower-case values and uses no pattern. */
export const equalsIgnoringCase = (text: string): TextFilter => ({ in: [text], mode: "insensitive" })

/** A filter for a part of a text, in any case of letters. */
export const containsIgnoringCase = (text: string): TextFilter => ({
  contains: escapeLike(text),
  // Folding the case of every row is slow, and changes nothing in Chinese.
  mode: text.toLowerCase() === text.toUpperCase() ? "default" : "insensitive",
})
