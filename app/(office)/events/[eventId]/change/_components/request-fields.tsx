"use client"

import { useLocale, useTranslations } from "next-intl"
import { ApproverField } from "@/components/core/notices/approver-field"
import { leaveWords, sinceWords } from "@/lib/core/presence/rules/leave-words"
import { partOf } from "@/lib/core/presence/rules/scope"
import type { KnownAbsence } from "@/lib/workflows/late-change/queries/form"
import type { TypedWords } from "./typed-fields"

type Props = {
  eventId: string
  zone: string
  name: string
  request: NonNullable<KnownAbsence["request"]>
  substitute: KnownAbsence["substitute"]
  words: TypedWords
  onWords: (words: TypedWords) => void
}

/** A request for leave or a substitute as it was made, and who approves it. */
export function RequestFields({ eventId, zone, name, request, substitute, words, onWords }: Props) {
  const t = useTranslations("lateChange")
  const notices = useTranslations("notices")
  const locale = useLocale()
  const { title, reason, needsApprover } = request
  const scope = partOf(request.scope)
  const part = scope
    ? leaveWords(scope, title, notices, zone, locale)
    : (sinceWords(request.beginsAt, notices, zone, locale) ?? t("wholeEvent"))
  return (
    <div className="grid gap-3 sm:grid-cols-2">
      <div className="break-words">
        <p className="m-0 font-semibold">
          {substitute
            ? t("request.substitute", { who: name, ...substitute, hasPost: String(substitute.post !== ""), part })
            : notices("toDo.asksLeave", { name, part })}
        </p>
        {reason ? <p className="m-0 text-ink-2">{t("record.reason", { reason })}</p> : null}
        <p className="m-0 text-ink-2">{t("request.lead")}</p>
      </div>
      <ApproverField
        eventId={eventId}
        name="approvedBy"
        label={t("approvedBy")}
        required={needsApprover}
        hint={t(needsApprover ? "request.byOther" : "request.byYou")}
        value={words.approvedBy}
        onChange={(approvedBy) => onWords({ ...words, approvedBy })}
      />
    </div>
  )
}
