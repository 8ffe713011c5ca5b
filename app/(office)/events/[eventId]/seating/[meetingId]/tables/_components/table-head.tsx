"use client"

import { UndoButtons } from "@/components/core/undo/undo-buttons"
import { Button } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { Segmented } from "@/components/ui/segmented"
import { matchesKey } from "@/lib/core/names/rules/search"
import type { TableScene } from "./use-table-scene"
import { useTableWords } from "./use-words"

/** More search results than this are only highlighted on the tables. */
const LISTED = 12

/** Above the tables: undo and redo, settings, view, search, and the people being moved. */
export function TableHead({
  scene,
  view,
  onView,
  query,
  onQuery,
  onSettings,
}: {
  scene: TableScene
  view: "map" | "list"
  onView: (view: "map" | "list") => void
  query: string
  onQuery: (query: string) => void
  onSettings: () => void
}) {
  const { plan, people, index, mayEdit, moves, preview, hand } = scene
  const words = useTableWords()
  const { t } = words
  const wanted = query.trim()
  const hits = wanted === "" ? [] : plan.people.filter((person) => matchesKey(person.searchKey, wanted))
  return (
    <>
      <div className="flex flex-wrap items-end gap-2 rounded-t-lg border-line-2 border-b bg-white px-3 py-2">
        {mayEdit ? (
          <>
            <UndoButtons history={moves.history} disabled={preview !== null} />
            <Button onClick={onSettings}>{t("settings.title")}</Button>
          </>
        ) : null}
        <Segmented
          label={t("view.label")}
          value={view}
          options={[
            { value: "map", label: t("view.map") },
            { value: "list", label: t("view.list") },
          ]}
          onChange={onView}
        />
        <TextField
          label={t("find")}
          hideLabel
          className="w-full sm:ml-auto sm:w-52"
          placeholder={t("findHint")}
          value={query}
          onChange={(event) => onQuery(event.target.value)}
        />
      </div>
      {hits.length > 0 && hits.length < LISTED ? (
        <p className="m-0 border-line-2 border-b bg-white px-3 py-1.5 text-[14px]" role="status">
          {hits
            .map(({ id, shownName }) => {
              const seat = index.seatOf.get(index.placeOf.get(id)?.seatId ?? "")
              return `${shownName} ${words.seat(seat)}`
            })
            .join(t("comma"))}
        </p>
      ) : null}
      {hand.carried ? (
        <div className="sticky top-0 z-20 flex flex-wrap items-center gap-3 border-line-2 border-b bg-seal-soft px-4 py-1.5 text-[14px]">
          <span className="min-w-0 flex-1">{t("carrying", { name: people.get(hand.carried)?.shownName ?? "" })}</span>
          <Button size="sm" onClick={hand.putBack}>
            {t("putBack")}
          </Button>
        </div>
      ) : null}
      {preview ? (
        <div className="px-3 pt-3">
          <Callout title={t("preview.title", { count: preview.moves.length })}>{t("preview.text")}</Callout>
        </div>
      ) : null}
    </>
  )
}
