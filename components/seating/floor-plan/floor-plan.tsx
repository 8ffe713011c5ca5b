"use client"

import { type ReactElement, useEffect, useLayoutEffect, useRef } from "react"
import { UndoButtons } from "@/components/core/undo/undo-buttons"
import { OtherHall } from "@/components/seating/seat-editor/editor-strips"
import { useSeatingWords } from "@/components/seating/seat-editor/use-words"
import { ActionButton } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { CheckField } from "@/components/ui/field"
import { PendingBar } from "@/components/ui/pending-bar"
import { useAddressChoice } from "@/components/ui/use-address-choice"
import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import { FloorDialogs } from "./floor-dialogs"
import { FloorHead, type FloorView } from "./floor-head"
import { PlanView } from "./plan-view"
import { Side } from "./side"
import { TableLists } from "./table-lists"
import type { FloorPlanProps } from "./types"
import { useCommands } from "./use-commands"
import { type Floor, useFloor } from "./use-floor"
import { useGuestDrag } from "./use-guest-drag"
import { useFloorWords } from "./use-words"

/** The height of the tools under the drawing and of the page's margin, in pixels. */
const BELOW_DRAWING = 62
const STRIP = "m-0 flex flex-wrap items-center gap-x-3 border-line-2 border-b bg-amber-soft px-3 py-1 text-sm"

/** What the user must know before working here: colleagues, a shared layout, another room, a room without tables. */
function Notes({ floor }: { floor: Floor }): ReactElement {
  const { t } = useFloorWords()
  const seating = useSeatingWords().t
  const { live, plan } = floor
  return (
    <>
      {live.present || live.news ? (
        <p role="status" className={STRIP}>
          {live.news || seating("live.present", { name: live.present ?? "" })}
        </p>
      ) : null}
      {floor.isOpen && floor.mayEdit ? (
        <p className={STRIP}>
          {t("nobody")}
          <ActionButton
            size="sm"
            label={t("inviteAll")}
            action={floor.actions.assignEverybody}
            input={{ eventId: floor.eventId, meetingId: floor.meetingId }}
          />
        </p>
      ) : null}
      {plan.hallFrom ? <p className={STRIP}>{t("shared", { title: plan.hallFrom.title })}</p> : null}
      {plan.hallIsMeetings ? null : (
        <OtherHall scene={floor} rehall={floor.actions.rehall} onChanging={floor.steps.expect} />
      )}
      {floor.mayDraw && !floor.geometry.seats.some(atRoundTable) ? (
        <p className={STRIP}>
          {t("noTables")}
          <Button size="sm" onClick={() => floor.open({ kind: "start" })}>
            {t("menu.start")}
          </Button>
        </p>
      ) : null}
    </>
  )
}

/** The seating of a session as its room is: tables are drawn and guests are seated on one page. */
export function FloorPlan(props: FloorPlanProps): ReactElement {
  const { t, names } = useFloorWords()
  const floor = useFloor(props)
  const commands = useCommands(floor)
  const root = useRef<HTMLDivElement>(null)
  const { dragged, label } = useGuestDrag(root, floor, commands)
  const [view, setView] = useAddressChoice<FloorView>("show", "map", ["map", "list"])
  const [marks, setMarks] = useAddressChoice("marks", "on", ["on", "off"])
  const showsMarks = marks === "on"
  const { select } = floor
  useEffect(() => {
    // A phone is too narrow for names beside the chairs.
    if (window.matchMedia("(max-width: 640px)").matches) setView("list")
    const onKey = ({ key, defaultPrevented, target }: KeyboardEvent): void => {
      if (
        key === "Escape" &&
        !defaultPrevented &&
        target instanceof Element &&
        !target.closest("[role=dialog], [role=menu]")
      )
        select(null)
    }
    window.addEventListener("keydown", onKey)
    return () => window.removeEventListener("keydown", onKey)
  }, [select, setView])
  useLayoutEffect(() => {
    const top = root.current?.querySelector("[data-scrolls]")?.getBoundingClientRect().top
    if (top !== undefined)
      root.current?.style.setProperty("--floor-top", `${Math.round(top + window.scrollY) + BELOW_DRAWING}px`)
  })
  const tools = (
    <>
      {props.mayEdit ? <UndoButtons history={floor.steps.history} size="sm" /> : null}
      {props.data.guests.some(({ meal, wheelchair }) => meal || wheelchair) ? (
        <CheckField
          label={t("marks")}
          checked={showsMarks}
          onChange={({ target }) => setMarks(target.checked ? "on" : "off")}
        />
      ) : null}
    </>
  )
  return (
    <>
      <FloorHead {...{ floor, commands, view }} onView={setView} />
      <div ref={root} className="grid gap-3 lg:grid-cols-[minmax(0,1fr)_230px]">
        <section className="min-w-0 self-start rounded-lg border border-line bg-white">
          <Notes floor={floor} />
          {view === "map" ? (
            <PlanView {...{ floor, commands, showsMarks, tools }} />
          ) : (
            <>
              <div className="flex flex-wrap items-center gap-x-3 border-line-2 border-b px-3 py-1 empty:hidden">
                {tools}
              </div>
              <TableLists {...{ floor, commands, showsMarks }} />
            </>
          )}
        </section>
        <Side {...{ floor, showsMarks }} />
      </div>
      <div
        ref={label}
        hidden={!dragged}
        className="pointer-events-none fixed top-0 left-0 z-50 rounded-md border border-line bg-white px-2 py-1 text-sm shadow-float"
      >
        {names((dragged ?? []).flatMap((id) => floor.guests.get(id) ?? []))}
      </div>
      {floor.steps.busy ? <PendingBar /> : null}
      <p aria-live="polite" className="sr-only">
        {commands.announced}
      </p>
      <FloorDialogs {...{ floor, commands }} />
    </>
  )
}
