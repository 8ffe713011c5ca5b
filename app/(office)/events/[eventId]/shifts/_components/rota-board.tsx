"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useRef, useState } from "react"
import { CheckField } from "@/components/ui/field"
import { EmptyState, Panel } from "@/components/ui/panel"
import { Segmented } from "@/components/ui/segmented"
import { useAction } from "@/components/ui/use-action"
import { groupedBy } from "@/lib/kernel/grouped"
import { isLive, openPlaces } from "@/lib/session/shifts/rules/conflicts"
import type { RotaPage } from "@/lib/session/shifts/schema/page"
import { addHolderAction, allowSignUpAction } from "../actions"
import { ByPerson } from "./by-person"
import { FillDialog } from "./fill-dialog"
import { HelpersPanel } from "./helpers-panel"
import { MessageDialog } from "./message-dialog"
import { ShiftCard } from "./shift-card"
import { type PersonDrag, usePersonDrag } from "./use-person-drag"
import { useRotaWords } from "./use-rota-words"

/** Each day's posts, with their shifts in order of time. */
function ByPost({ page, drag }: { page: RotaPage; drag: PersonDrag | null }): ReactElement[] {
  return Array.from(useRotaWords(page).byDay(page.facts.shifts), ([day, shifts]) => (
    <Panel key={day} title={day}>
      {Array.from(
        groupedBy(shifts, ({ post }) => post),
        ([post, own]) => (
          <div
            key={post}
            className="flex flex-col gap-2 border-line-2 border-b px-4 py-3 last:border-b-0 md:flex-row md:gap-4"
          >
            <h3 className="m-0 break-words font-semibold text-base md:w-28 md:shrink-0">{post}</h3>
            <div
              className="grid min-w-0 flex-1 items-start gap-2"
              style={{ gridTemplateColumns: "repeat(auto-fill, minmax(210px, 1fr))" }}
            >
              {own.map((shift) => (
                <ShiftCard key={shift.id} {...{ page, shift, drag }} />
              ))}
            </div>
          </div>
        ),
      )}
    </Panel>
  ))
}

export function RotaBoard({ page }: { page: RotaPage }): ReactElement {
  const t = useTranslations("shifts")
  const { eventId, facts, mayPlan, now } = page
  const { nameOf } = useRotaWords(page)
  const [view, setView] = useState<"post" | "person">("post")
  const root = useRef<HTMLDivElement>(null)
  const assign = useAction(addHolderAction)
  const signUp = useAction(allowSignUpAction)
  const drag = usePersonDrag(root, (drop) => void assign.run({ eventId, ...drop }))
  const live = facts.shifts.filter((shift) => isLive(shift, now))
  const hasGaps = live.some((shift) => openPlaces(shift) > 0)
  const unconfirmed = new Set(
    live.flatMap(({ holders }) => holders.filter(({ confirmed }) => !confirmed).map(({ id }) => id)),
  ).size
  return (
    <div ref={root} className="flex flex-col gap-4 lg:flex-row lg:items-start">
      <div className="flex min-w-0 flex-1 flex-col gap-3">
        {facts.shifts.length === 0 ? (
          <Panel>
            <EmptyState title={t("empty.title")}>{t("empty.body")}</EmptyState>
          </Panel>
        ) : (
          <>
            <div className="flex flex-wrap items-center gap-3">
              <Segmented
                label={t("view.label")}
                value={view}
                onChange={setView}
                options={(["post", "person"] as const).map((value) => ({ value, label: t(`view.${value}`) }))}
              />
              {mayPlan && hasGaps && facts.helperIds.length > 0 ? <FillDialog page={page} /> : null}
              {mayPlan && page.isSent ? <MessageDialog eventId={eventId} /> : null}
              {mayPlan && page.isSent && unconfirmed > 0 ? <MessageDialog {...{ eventId, unconfirmed }} /> : null}
              {mayPlan ? (
                <CheckField
                  label={t("signUp")}
                  checked={page.allowsSignUp !== signUp.busy}
                  onChange={({ target }) => void signUp.run({ eventId, allowsSignUp: target.checked })}
                />
              ) : null}
            </div>
            {view === "post" ? <ByPost {...{ page, drag }} /> : <ByPerson page={page} />}
          </>
        )}
      </div>
      {mayPlan ? <HelpersPanel page={page} /> : null}
      {drag ? (
        <span
          className="pointer-events-none fixed z-50 rounded-md border border-line bg-white px-2 py-1 text-sm shadow-float"
          style={{ left: drag.at.x + 12, top: drag.at.y + 12 }}
        >
          {nameOf(drag.personId)}
        </span>
      ) : null}
    </div>
  )
}
