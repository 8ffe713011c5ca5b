import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { Badge, type Tone } from "@/components/ui/badge"
import { replyOf } from "@/lib/workflows/placeholders/rules/count-places"
import type { Proposal } from "@/lib/workflows/placeholders/schema/paste"
import type { PlaceRow, PlaceState } from "@/lib/workflows/placeholders/schema/place"

const TONES: Readonly<Record<PlaceState, Tone>> = {
  unnamed: "amber",
  named: "pine",
  substitute: "neutral",
  leave: "seal",
  present: "pine",
  absent: "seal",
}

export function StateBadge({ row }: { row: PlaceRow }): ReactElement {
  const { state, inPlaceOf, reason, request, isUnitPlace, isOnline } = row
  const reply = replyOf(row)
  const t = useTranslations("unitTable")
  const documents = useTranslations("documents")
  const standsIn = inPlaceOf && state !== "leave" ? t("standsFor", { name: inPlaceOf }) : ""
  const word =
    state === "substitute"
      ? standsIn
      : t(state !== "named" || isUnitPlace ? `states.${state}` : reply ? `replies.${reply}` : "invited")
  const isUnanswered = state === "named" && !isUnitPlace && reply !== "coming"
  const note = [isOnline && documents("online"), state === "substitute" ? "" : standsIn, reason]
    .filter(Boolean)
    .join(" · ")
  return (
    <>
      <Badge tone={request ? "amber" : isUnanswered ? "neutral" : TONES[state]}>
        {request ? t(`requests.${request.answer}`) : word}
      </Badge>
      {note ? <span className="block break-words text-ink-2 text-xs">{note}</span> : null}
    </>
  )
}

/** What a row will be once the paste is saved. */
export function ProposalBadge({
  proposal: {
    options: [change],
    doubt,
  },
}: {
  proposal: Proposal
}): ReactElement {
  const t = useTranslations("unitTable")
  const inPlaceOf = "inPlaceOf" in change && change.inPlaceOf ? t("standsFor", { name: change.inPlaceOf }) : ""
  const replaces = change.kind === "name" && change.was && !inPlaceOf ? t("replaces", { name: change.was }) : ""
  const act =
    change.kind === "leave" || change.kind === "attend" || change.kind === "acknowledge" ? t(`acts.${change.kind}`) : ""
  const note = [doubt ? t(`doubts.${doubt}`) : act, inPlaceOf, replaces, "reason" in change && change.reason]
    .filter(Boolean)
    .join(" · ")
  return (
    <>
      <Badge tone={doubt ? "amber" : "blue"}>{t(doubt ? "toConfirm" : "justRead")}</Badge>
      {note ? <span className="block break-words text-ink-2 text-xs">{note}</span> : null}
    </>
  )
}
