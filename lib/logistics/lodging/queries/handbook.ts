import type { HandbookAsk, HandbookPart } from "@/lib/core/contracts/handbook"
import { wordsFor } from "@/lib/platform/messages"
import type { LodgingPart, PeoplePart } from "../facts"
import { lodgingTablesFor } from "../rules/handbook"
import { groupNamer } from "./group-name"

export function handbookParts(ask: HandbookAsk, { lodging, participants }: LodgingPart & PeoplePart): HandbookPart[] {
  const t = wordsFor(ask.locale, "lodging")
  const tables = lodgingTablesFor(ask, lodging, participants, groupNamer(ask.locale), t)
  return [{ key: "lodging", order: 80, title: t("handbook.title"), tables }]
}
