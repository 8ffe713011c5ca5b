"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactElement, type ReactNode, useState } from "react"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { ZonedDayAndTimeField } from "@/components/ui/zoned-time-field"
import { instantOfField } from "@/lib/kernel/zoned"
import type { ListedChange } from "@/lib/workflows/review/queries/changes"
import { heldAtFirst } from "@/lib/workflows/review/rules/offers"
import type { ReviewChoices } from "@/lib/workflows/review/schema"
import { ChangesPanel } from "./changes-panel"
import { DecisionsPanel, WorkPanel } from "./follow-up-panels"
import { MessagesPanel } from "./messages-panel"
import { type Route, SubmitButtons } from "./submit-buttons"
import { NO_CHOICES, usePreview } from "./use-preview"

type Props = {
  draft: { eventId: string; draftRevision: number; number: number }
  zone: string
  lead: string
  /** Null before the first version. */
  changes: readonly ListedChange[] | null
  /** The meeting, returning person or late change for which the user comes. Other changes begin held back, unless they are submitted already. */
  only?: string
  route: Route
  /** Stands beside the title of the messages. */
  messageActions: ReactNode
  /** The problems of the draft, of which `blockerCount` block publishing. The follow-ups may solve some. */
  findings: ReactNode
  blockerCount: number
  /** Stands above the panels. */
  children: ReactNode
}

/** The changes, their decisions, the work that follows and the messages, with the button that publishes exactly these. */
export function Review({
  draft,
  zone,
  lead,
  changes,
  only,
  route,
  messageActions,
  findings,
  blockerCount,
  children,
}: Props): ReactElement {
  const t = useTranslations("review")
  const publishing = useTranslations("publishing")
  const refusalWords = useRefusalWords()
  const router = useRouter()
  const [firstHeld] = useState(() => heldAtFirst(changes ?? [], only))
  const [chosen, setChosen] = useState({ ...NO_CHOICES, held: firstHeld })
  const [deadline, setDeadline] = useState("")
  const [name, setName] = useState("")
  const [tries, setTries] = useState(0)
  const keys = changes?.map(({ key }) => key) ?? []
  const choices = { ...chosen, held: chosen.held.filter((key) => keys.includes(key)) }
  const included = keys.length - choices.held.length
  const isAllHeld = keys.length > 0 && included === 0
  const answerBy = instantOfField(deadline, zone)
  const { preview, refusal, isCurrent } = usePreview(
    isAllHeld ? null : { ...choices, eventId: draft.eventId, name, answerBy, ofSubmitted: false },
    JSON.stringify([draft, keys, blockerCount, tries]),
  )
  const messages = preview?.messages ?? null
  const isBlocked = preview ? preview.blockerCount > 0 : changes === null && blockerCount > 0
  const deciding = preview && {
    preview,
    zone,
    decisions: choices.decisions,
    onDecide: (key: string, own: ReviewChoices["decisions"][string]) =>
      setChosen({ ...choices, decisions: { ...choices.decisions, [key]: own } }),
  }
  const ticked = changes?.filter(({ key }) => !choices.held.includes(key)) ?? []
  const recordId = ticked.some(({ changeIds }) => changeIds.includes(only ?? ""))
    ? only
    : ticked.find(({ returningIds }) => returningIds.includes(only ?? ""))?.changeIds.at(-1)
  // What the user has not come for stands below the decisions, which it would push out of sight.
  const isAside = ({ key, changeIds }: ListedChange): boolean =>
    firstHeld.includes(key) && !changeIds.includes(only ?? "") && keys.some((own) => !firstHeld.includes(own))
  const listing = {
    eventId: draft.eventId,
    changes: changes ?? [],
    held: choices.held,
    onHold: (heldKeys: string[]) => setChosen({ ...choices, held: heldKeys }),
  }
  const buttons = (
    <SubmitButtons
      {...route}
      draft={{ ...draft, answerBy }}
      review={isCurrent && preview && messages ? { ...choices, shown: preview.shown } : null}
      next={recordId && `/events/${draft.eventId}/change/${recordId}`}
      people={messages?.people ?? 0}
      reached={messages ? messages.people - messages.byHand : 0}
      onOutdated={() => {
        router.refresh()
        setTries(tries + 1)
      }}
    />
  )
  return (
    <>
      <PageHead
        title={t("title")}
        lead={keys.length > 0 ? t("lead", { included, count: keys.length }) : lead}
        actions={buttons}
      />
      <div className="mb-4 flex flex-col gap-4" aria-busy={!isCurrent}>
        {children}
        {refusal ? <Callout tone="seal" title={refusalWords(refusal)} /> : null}
        {preview && isBlocked && changes ? (
          <Callout tone="amber" title={t("blocked", { count: preview.blockerCount })}>
            {[...new Set(preview.blockers)].map((text) => (
              <p key={text} className="m-0">
                {text}
              </p>
            ))}
          </Callout>
        ) : null}
        <div className="grid items-start gap-4 lg:grid-cols-2">
          <div className="flex min-w-0 flex-col gap-4">
            <ChangesPanel {...listing} rows={listing.changes.filter((change) => !isAside(change))} />
            {deciding ? (
              <DecisionsPanel {...deciding} onCompare={(compared) => setChosen({ ...choices, compared })} />
            ) : null}
            {deciding ? <WorkPanel {...deciding} /> : null}
            <ChangesPanel {...listing} rows={listing.changes.filter(isAside)} title={t("otherChanges")} />
            {(isBlocked ? !changes?.length : blockerCount === 0) ? findings : null}
          </div>
          <div className="flex min-w-0 flex-col gap-4">
            {isBlocked && changes?.length ? findings : null}
            <MessagesPanel
              messages={isCurrent ? messages : null}
              instead={t(isAllHeld ? "allHeld" : isBlocked || refusal ? "wordsLater" : "working")}
              name={name}
              onName={setName}
              actions={messageActions}
            >
              {route.isDirect ? (
                <ZonedDayAndTimeField
                  dateAlone="endOfDay"
                  zone={zone}
                  label={publishing("answerBy")}
                  value={deadline}
                  onChange={(value) => setDeadline(value)}
                />
              ) : null}
            </MessagesPanel>
          </div>
        </div>
      </div>
    </>
  )
}
