"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { Button } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { EmptyState, Panel } from "@/components/ui/panel"
import { Segmented } from "@/components/ui/segmented"
import { useAction } from "@/components/ui/use-action"
import { hasSubstitute, owesName, replyOf } from "@/lib/workflows/placeholders/rules/count-places"
import type { PlaceChange } from "@/lib/workflows/placeholders/schema/changes"
import type { PlaceRow } from "@/lib/workflows/placeholders/schema/place"
import type { UnitTable as Table } from "@/lib/workflows/unit-table/queries/table"
import { AddPlaces } from "./add-places"
import { CopyNotice } from "./copy-notice"
import { ParagraphPanel } from "./paragraph-panel"
import { PasteBox } from "./paste-box"
import { PasteResult } from "./paste-result"
import type { GridRow } from "./place-cell"
import { PlaceDialog } from "./place-dialog"
import { PlaceGrid } from "./place-grid"
import type { TableActions } from "./types"
import { UnitLinks } from "./unit-links"
import { type Pasted, rowIdOf, TYPED, usePaste } from "./use-paste"
import { useTableWork } from "./use-table-work"

const FILTERS = {
  all: () => true,
  coming: (row) => replyOf(row) === "coming",
  silent: (row) => replyOf(row) === "silent",
  unnamed: owesName,
  substitute: hasSubstitute,
  leave: ({ state }) => state === "leave",
  requests: ({ request }) => request !== null,
  absent: ({ state }) => state === "absent",
} as const satisfies Record<string, (row: PlaceRow) => boolean>
type Filter = keyof typeof FILTERS

const isAwaited = ({ name, state, request }: PlaceRow): boolean =>
  name !== "" && state !== "present" && state !== "leave" && !request

/** `first`: a text that still has something to decide, such as the paragraph of a new meeting. `origin`: where links lead. */
type Props = { table: Table; first: Pasted | null; origin: string | null; actions: TableActions }

/** The table of places, with pasted text beside it. */
export function UnitTable({ table, first, origin, actions }: Props): ReactElement {
  const t = useTranslations("unitTable")
  const { eventId, rows, may, paragraph } = table
  const paste = usePaste(first)
  const work = useTableWork(eventId, actions, paste)
  const checking = useAction(actions.checkIn)
  const [filter, setFilter] = useState<Filter>("all")
  const [dialog, setDialog] = useState<"add" | { id: string } | null>(null)
  const opened = rows.find(({ id }) => dialog !== "add" && id === dialog?.id)

  const shown: GridRow[] = [
    ...rows
      .map((row) => ({ row, proposal: paste.proposals.findLast((proposal) => rowIdOf(proposal) === row.id) ?? null }))
      .filter(({ row, proposal }) => proposal || FILTERS[filter](row)),
    ...paste.proposals.filter((proposal) => rowIdOf(proposal) === null).map((proposal) => ({ row: null, proposal })),
  ]
  const options = (Object.keys(FILTERS) as Filter[])
    .map((value) => ({ value, count: rows.filter(FILTERS[value]).length }))
    .filter(({ value, count }) => count > 0 || value === filter)
    .map(({ value, count }) => ({ value, label: t(`filters.${value}`, { count }) }))
  const awaitedIds = rows.filter(isAwaited).map(({ attendeeId }) => attendeeId)
  const saveAndClose = async (changes: PlaceChange[]): Promise<void> => {
    if (changes.length === 0 || (await work.save(changes))) setDialog(null)
  }

  return (
    <div className="grid grid-cols-1 items-start gap-4 xl:grid-cols-[minmax(0,1fr)_330px]">
      <Panel className="!overflow-visible">
        <div className="flex flex-wrap items-center gap-2 px-3 py-2">
          {options.length > 1 ? (
            <Segmented label={t("filters.label")} value={filter} options={options} onChange={setFilter} />
          ) : null}
          <span className="flex-1" />
          {may.checkIn && awaitedIds.length > 0 ? (
            <Button
              size="sm"
              busy={checking.busy}
              onClick={() => checking.run({ eventId, ids: awaitedIds, isPresent: true })}
            >
              {t("allPresent", { count: awaitedIds.length })}
            </Button>
          ) : null}
          {may.invite ? (
            <Button size="sm" tone="quiet" onClick={() => setDialog("add")}>
              {t("add.title")}
            </Button>
          ) : null}
        </div>
        {shown.length === 0 ? (
          <EmptyState title={t("empty")} />
        ) : (
          <PlaceGrid
            table={table}
            rows={shown}
            isPlacing={paste.chosen !== null}
            onPlace={work.placeWords}
            onOpen={({ id }) => setDialog({ id })}
            onCheckIn={({ attendeeId }, isPresent) => checking.run({ eventId, ids: [attendeeId], isPresent })}
            onDismiss={paste.dismiss}
            onConfirm={(proposal, change) =>
              proposal.line === TYPED ? work.save([change]) : paste.confirm(proposal, change)
            }
            onEnter={(row, column, entered) => {
              const place = { id: row.id, was: row.name }
              if (column === "name" || typeof entered !== "string") void work.enterName(row, entered)
              else
                void work.save([
                  column === "post"
                    ? { kind: "post", ...place, post: entered }
                    : { kind: "ask", ...place, askedFor: entered },
                ])
            }}
          />
        )}
      </Panel>
      <div className={classNames("grid min-w-0 gap-4 xl:sticky xl:top-4 xl:order-none", paste.pasted && "order-first")}>
        {may.name ? (
          <Panel title={t("paste.title")}>
            {paste.pasted ? (
              <PasteResult
                paste={paste}
                pasted={paste.pasted}
                busy={work.isSaving || work.isReading}
                mayInvite={may.invite}
                onSave={work.savePaste}
                onReadAs={(kind, rereads) => work.readText(paste.pasted?.text ?? "", kind, rereads)}
              />
            ) : (
              <PasteBox busy={work.isReading} onText={work.readText} onFiles={work.readFiles} />
            )}
          </Panel>
        ) : null}
        {may.name && origin && !table.meetingId ? <UnitLinks {...{ table, origin }} action={actions.link} /> : null}
        {paragraph && !paste.pasted ? (
          <ParagraphPanel
            text={paragraph.text}
            differences={table.differences}
            mayEdit={may.invite}
            busy={work.isSaving}
            onSave={(text) => work.save([], { paragraph: text })}
          />
        ) : null}
      </div>
      {dialog === "add" ? (
        <AddPlaces table={table} busy={work.isSaving} onSave={saveAndClose} onClose={() => setDialog(null)} />
      ) : null}
      {opened ? (
        <PlaceDialog
          table={table}
          row={opened}
          busy={work.isSaving}
          copyNotice={<CopyNotice table={table} row={opened} action={actions.noticeText} />}
          onSave={saveAndClose}
          onClose={() => setDialog(null)}
        />
      ) : null}
    </div>
  )
}
