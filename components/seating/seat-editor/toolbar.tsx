"use client"

import { BoxSelect, Lock, MousePointer2, Redo2, Undo2, Users } from "lucide-react"
import { useTranslations } from "next-intl"
import { once } from "@/components/core/undo/undo-buttons"
import type { PageHistory } from "@/components/core/undo/use-history"
import type { HallView } from "@/lib/core/venues/rules/view"
import type { Hand } from "./hand/make-hand"
import { useHandState } from "./hand-store"
import type { SeatScene } from "./scene"
import type { Tool } from "./types"
import { groupOfSelected } from "./use-group"
import { useSeatingWords } from "./use-words"

const iconButton = "inline-flex h-9 min-w-9 items-center justify-center gap-1 rounded-md border px-2 text-[14px]"
const pressed = (on: boolean): string => (on ? "border-ink bg-ink text-white" : "border-line bg-white hover:bg-paper-2")

const TOOLS = [
  { name: "select", Icon: MousePointer2 },
  { name: "marquee", Icon: BoxSelect },
  { name: "lock", Icon: Lock },
] as const satisfies readonly { name: Tool; Icon: typeof Lock }[]

/** Below the drawing: undo, the pointer tools and the views. */
export function Toolbar({
  scene: { index, people, mayEdit },
  hand,
  view,
  onView,
  list,
  onList,
  history,
  onGroup,
}: {
  scene: SeatScene
  hand: Hand
  view: HallView
  onView: (view: HallView) => void
  list: boolean
  onList: (list: boolean) => void
  history: PageHistory
  /** 整团移动: moves the delegation of the selected person. */
  onGroup: () => void
}) {
  const { t, assembly } = useSeatingWords()
  const undoing = useTranslations("undo")
  const tool = useHandState(hand.store, (state) => state.tool)
  const inGroup = useHandState(hand.store, ({ selectedId }) => groupOfSelected(selectedId, index, people) !== null)
  return (
    <div className="flex flex-wrap items-center gap-1 border-line-2 border-t px-3 py-2">
      {mayEdit ? (
        <>
          <Step
            words={undoing("undo")}
            title={history.undoLabel}
            Icon={Undo2}
            busy={history.busy}
            go={history.canUndo ? history.undo : null}
          />
          <Step
            words={undoing("redo")}
            title={history.redoLabel}
            Icon={Redo2}
            busy={history.busy}
            go={history.canRedo ? history.redo : null}
          />
          {TOOLS.map(({ name, Icon }) => (
            <button
              key={name}
              type="button"
              aria-pressed={tool === name}
              className={`${iconButton} ${pressed(tool === name)} ${name === "marquee" ? "max-sm:hidden" : ""}`}
              onClick={() => hand.setTool(name)}
            >
              <Icon size={15} aria-hidden="true" />
              {t(`toolbar.${name}`)}
            </button>
          ))}
          <button
            type="button"
            className={`${iconButton} border-line bg-white disabled:opacity-40`}
            disabled={!inGroup}
            title={t("toolbar.groupHint", { assembly })}
            onClick={onGroup}
          >
            <Users size={15} aria-hidden="true" />
            {t("toolbar.group", { assembly })}
          </button>
        </>
      ) : null}
      <button
        type="button"
        aria-pressed={view === "stage"}
        className={`${iconButton} ${pressed(view === "stage")}`}
        onClick={() => onView(view === "stage" ? "hall" : "stage")}
      >
        {t("toolbar.stageView")}
      </button>
      <button
        type="button"
        aria-pressed={list}
        className={`${iconButton} ${pressed(list)}`}
        onClick={() => onList(!list)}
      >
        {t("toolbar.list")}
      </button>
    </div>
  )
}

function Step({
  words,
  title,
  Icon,
  busy,
  go,
}: {
  words: string
  /** What would be undone or redone. */
  title: string
  Icon: typeof Undo2
  /** A step is being turned, and another press does nothing. The button is not disabled, so it keeps the focus. */
  busy: boolean
  go: (() => void) | null
}) {
  return (
    <button
      type="button"
      className={`${iconButton} border-line bg-white disabled:opacity-40 aria-busy:opacity-40`}
      disabled={go === null}
      aria-busy={busy || undefined}
      aria-label={words}
      title={title}
      onClick={once(() => go?.())}
    >
      <Icon size={16} aria-hidden="true" />
    </button>
  )
}
