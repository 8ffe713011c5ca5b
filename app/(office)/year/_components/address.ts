import type { Period } from "@/lib/workflows/year/rules/periods"

/** The page of a period. A day is shown within its week. */
export const addressOf = ({ span, from }: Pick<Period, "span" | "from">): string =>
  `/year?span=${span === "day" ? "week" : span}&day=${from}`
