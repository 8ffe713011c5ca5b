"use client"

import { useTranslations } from "next-intl"
import type { ReactElement, ReactNode } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import type { ListedChange } from "@/lib/workflows/review/queries/changes"
import { holdingBack, releasing } from "@/lib/workflows/review/rules/needs"
import { undoOrRedoAction } from "../../history/actions"

/** Up to so many changes are quickly held back one by one. */
const FEW = 3

/** Without `onHold` the changes are only read. */
type Props = {
  eventId: string
  changes: readonly ListedChange[]
  held?: readonly string[]
  onHold?: (keys: string[]) => void
}

function ChangeRow({ eventId, changes, change, held = [], onHold }: Props & { change: ListedChange }): ReactElement {
  const t = useTranslations("review")
  const list = useList()
  const { key, sentences, more, isAnswer, byNames, stepId } = change
  const changeId = change.changeIds.at(-1)
  const [heading = "", ...others] = sentences
  const isHeld = held.includes(key)
  const notes = [
    isHeld ? t("heldBack") : "",
    ...changes.flatMap((other) =>
      change.needs.includes(other.key) ? t("needs", { change: other.sentences[0] ?? "" }) : [],
    ),
    isAnswer ? t("countsAlready") : "",
    byNames.length > 0 ? t("changedBy", { names: list(byNames) }) : "",
  ].filter(Boolean)
  return (
    <li className="flex flex-wrap items-start justify-end gap-x-3 border-line-2 border-b px-4 py-2.5 last:border-b-0">
      <div className="min-w-0 grow basis-64 break-words">
        {onHold ? (
          <label className="flex items-start gap-3 font-medium">
            <input
              type="checkbox"
              className="mt-1 h-4 w-4 shrink-0 accent-seal"
              checked={!isHeld}
              onChange={(event) =>
                onHold(event.target.checked ? releasing(changes, held, [key]) : holdingBack(changes, [...held, key]))
              }
            />
            {heading}
          </label>
        ) : (
          <b className="font-medium">{heading}</b>
        )}
        <div className={`text-[14px] text-ink-2 ${onHold ? "pl-7" : ""}`}>
          {notes.map((note) => (
            <p key={note} className="m-0">
              {note}
            </p>
          ))}
          {others.length > 0 ? (
            <>
              <p className="m-0">{t("together")}</p>
              <ul className="m-0 list-disc pl-5">
                {[...new Set(others)].map((sentence) => (
                  <li key={sentence}>{sentence}</li>
                ))}
                {more > 0 ? <li>{t("moreParts", { count: more })}</li> : null}
              </ul>
            </>
          ) : null}
        </div>
      </div>
      {onHold && changes.length > FEW ? (
        <Button
          tone="quiet"
          size="sm"
          aria-label={`${t("only")} · ${heading}`}
          onClick={() =>
            onHold(
              releasing(
                changes,
                changes.map((other) => other.key),
                [key],
              ),
            )
          }
        >
          {t("only")}
        </Button>
      ) : null}
      {onHold && changeId ? (
        <Link
          className="inline-flex min-h-7 items-center text-[14px] text-blue"
          href={`/events/${eventId}/change/${changeId}`}
        >
          {t("openChange")}
        </Link>
      ) : onHold && stepId ? (
        <ActionButton
          tone="quiet"
          size="sm"
          label={t("undo")}
          about={heading}
          action={undoOrRedoAction}
          input={{ eventId, stepId }}
        />
      ) : null}
    </li>
  )
}

/** `rows`: those of the changes that this panel lists. */
export function ChangesPanel({
  changes,
  rows = changes,
  title,
  ...rest
}: Props & { rows?: readonly ListedChange[]; title?: string }): ReactNode {
  const t = useTranslations("review")
  return rows.length === 0 ? null : (
    <Panel title={title ?? t("changes")}>
      <ul className="m-0 list-none p-0">
        {rows.map((change) => (
          <ChangeRow key={change.key} changes={changes} change={change} {...rest} />
        ))}
      </ul>
    </Panel>
  )
}
