"use client"

import { useState } from "react"
import { useAddressChoice } from "@/components/ui/use-address-choice"
import type { Undoable } from "@/lib/core/undo-steps/schema"
import type { SentPlan } from "@/lib/seating/rules/sent-plan"
import { chairLooks } from "./chair-looks"
import { TableDialogs } from "./table-dialogs"
import { TableHead } from "./table-head"
import { TableLegend } from "./table-legend"
import { TableList } from "./table-list"
import { TableMap } from "./table-map"
import { TableSide } from "./table-side"
import type { TableActions, TablesData } from "./types"
import { useTableScene } from "./use-table-scene"
import { useTableWords } from "./use-words"

/**
 * 桌次: the tables of a banquet with their people, people without a place, the requirements with their results, and the
 * search for a better plan.
 */
export function TablePlan({
  eventId,
  sent,
  data,
  mayEdit,
  actions,
  undoable,
}: {
  eventId: string
  sent: SentPlan
  data: TablesData
  mayEdit: boolean
  actions: TableActions
  /** Own changes of this plan that can be taken back. Null when the user may not edit. */
  undoable: Undoable | null
}) {
  const scene = useTableScene({ eventId, sent, data, mayEdit, actions, undoable })
  const { plan, built, people, groups, tableOf, dietOf, seats, index, hand, moves, mayChange } = scene
  const { t } = useTableWords()
  const [view, setView] = useAddressChoice("show", "map", ["map", "list"])
  const [query, setQuery] = useState("")
  const [moving, setMoving] = useState<string | null>(null)
  const [setting, setSetting] = useState(false)
  const toTable = (participationId: string, tableId: string) => {
    const seat = tableOf.get(tableId)?.seats.find((candidate) => !candidate.blocked && !index.taken.has(candidate.id))
    if (seat) hand.place(participationId, seat.id)
  }
  return (
    <div className="grid gap-4 lg:grid-cols-[minmax(0,1fr)_320px]">
      <section className="min-w-0 rounded-lg border border-line bg-paper-2">
        <TableHead
          {...{ scene, view, query }}
          onView={setView}
          onQuery={setQuery}
          onSettings={() => setSetting(true)}
        />
        {view === "map" ? (
          <TableMap
            rings={built.rings}
            looks={chairLooks(scene, query.trim())}
            personAt={new Map(seats.map((seat) => [seat.seatId, seat.participationId]))}
            groupOf={(id) => people.get(id)?.groupName || people.get(id)?.unit || ""}
            dietOf={dietOf}
            mayEdit={mayChange}
            onSeat={hand.onSeat}
            onDrop={hand.place}
            onTable={toTable}
            onKey={(key, id) => {
              if (key === "back") hand.putBack()
              else if (id && key === "unseat") hand.unseat(id)
              else if (id && mayChange) setMoving(id)
            }}
          />
        ) : (
          <div className="bg-white">
            <TableList
              rings={built.rings}
              seats={seats}
              people={people}
              dietOf={dietOf}
              chosen={hand.chosen}
              mayEdit={mayChange}
              onChoose={hand.choose}
              onMove={setMoving}
              onUnseat={hand.unseat}
            />
          </div>
        )}
        <TableLegend groups={plan.groups} places={groups} host={t("legend.host")} label={t("legend.label")} />
      </section>
      <TableSide scene={scene} onMove={setMoving} />
      <p aria-live="assertive" className="sr-only">
        {hand.said}
      </p>
      <p aria-live="polite" className="sr-only">
        {moves.news}
      </p>
      <TableDialogs
        {...{ eventId, scene, moving, setting }}
        save={actions.save}
        onMoved={() => setMoving(null)}
        onSet={() => setSetting(false)}
      />
    </div>
  )
}
