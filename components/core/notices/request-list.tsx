"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { WordsDialog } from "@/components/session/itinerary/words-dialog"
import { Badge } from "@/components/ui/badge"
import { Button, LinkButton } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import { EnterApproval } from "./enter-approval"
import type { DecideAction, ListedRequest } from "./types"

/** Requests for leave and substitutes to decide. A refusal needs a reason, which the person will read. */
export function RequestList({
  eventId,
  requests,
  mayDecide,
  decide,
}: {
  eventId: string
  requests: readonly ListedRequest[]
  mayDecide: boolean
  decide: DecideAction
}) {
  const t = useTranslations("notices")
  const [refusing, setRefusing] = useState<ListedRequest | null>(null)
  const approve = useAction(decide, { done: t("approved") })
  const refuse = useAction(decide, { done: t("refusedDone"), onDone: () => setRefusing(null) })
  return (
    <ul className="m-0 list-none p-0">
      {requests.map((request) => {
        const { id, name, groupName, text, mine, desk } = request
        return (
          <li
            key={id}
            className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2.5 last:border-b-0"
          >
            <span className="font-medium">{name}</span>
            <span className="text-[14px] text-ink-2">{groupName}</span>
            <span className="min-w-48 flex-1 break-words">{text}</span>
            {request.marks.map((mark) => (
              <Badge key={mark} tone="amber" mark>
                {mark}
              </Badge>
            ))}
            {mayDecide && mine ? <span className="text-[14px] text-ink-2">{t("decideByOther")}</span> : null}
            {mayDecide && !mine ? (
              <span className="flex gap-2">
                {desk ? (
                  <LinkButton size="sm" href={desk} aria-label={`${t("approve")}: ${name}`}>
                    {t("approve")}
                  </LinkButton>
                ) : (
                  <Button
                    size="sm"
                    busy={approve.busy}
                    aria-label={`${t("approve")}: ${name}`}
                    onClick={() => approve.run({ presenceId: id, decision: "APPROVED" })}
                  >
                    {t("approve")}
                  </Button>
                )}
                <Button
                  size="sm"
                  tone="danger"
                  aria-label={`${t("refuse")}: ${name}`}
                  onClick={() => setRefusing(request)}
                >
                  {t("refuse")}
                </Button>
              </span>
            ) : null}
            {mayDecide ? <EnterApproval {...{ eventId, request, decide }} /> : null}
          </li>
        )
      })}
      {refusing ? (
        <WordsDialog
          title={`${t("refuseTitle")} · ${refusing.name}`}
          label={t("refuseReason")}
          confirm={t("refuse")}
          busy={refuse.busy}
          least={2}
          onClose={() => setRefusing(null)}
          onConfirm={(note) => refuse.run({ presenceId: refusing.id, decision: "REFUSED", note })}
        />
      ) : null}
    </ul>
  )
}
