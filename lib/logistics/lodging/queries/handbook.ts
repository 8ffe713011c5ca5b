import type { HandbookInput, HandbookPart } from "@/lib/core/contracts/handbook"
import { wordsFor } from "@/lib/platform/messages"
import type { LodgingPart, PeoplePart } from "../facts"
import { lodgingTablesFor } from "../rules/handbook"
import { groupNamer } from "./group-name"

export function handbookParts(
  input: HandbookInput,
  { lodging, participants }: LodgingPart & PeoplePart,
): HandbookPart[] {
  const t = wordsFor(input.locale, "lodging")
  const tables = lodgingTablesFor(input, lodging, participants, groupNamer(input.locale), t)
  return [{ key: "lodging", order: 80, title: t("handbook.title"), tables }]
}
