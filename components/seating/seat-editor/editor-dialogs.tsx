"use client"

import { useRouter } from "next/navigation"
import { useAction } from "@/components/ui/use-action"
import { ArrangeDialog } from "./arrange-dialog"
import { CopyDialog } from "./copy-dialog"
import { HelpDialog } from "./help-dialog"
import { MoveDialog } from "./move-dialog"
import { ClearPlanDialog, RemovePlanDialog } from "./plan-confirmations"
import type { SeatScene } from "./scene"
import type { PreviewFigures, SeatingActions } from "./types"
import { useSeatingWords } from "./use-words"
import { wholeChange } from "./whole-change"

export type OpenDialog =
  | { kind: "arrange" }
  | { kind: "copy" }
  | { kind: "clear" }
  | { kind: "remove" }
  | { kind: "help" }
  /** The first person moves to the seat; the others keep their positions relative to them. */
  | { kind: "move"; ids: readonly string[] }
  | null

/** The open dialog of the editor. `onChanging`: a change of the whole plan has been requested, or was refused. */
export function EditorDialogs({
  scene: { eventId, plan, seats, people, judge },
  dialog,
  onClose,
  preview,
  others,
  actions,
  onPlace,
  onChanging,
}: {
  scene: SeatScene
  dialog: OpenDialog
  onClose: () => void
  preview: PreviewFigures | null
  others: readonly { planId: string; title: string }[]
  actions: SeatingActions
  onPlace: (participationIds: readonly string[], seatId: string) => void
  onChanging: (changing: boolean) => void
}) {
  const { t } = useSeatingWords()
  const router = useRouter()
  const input = { eventId, planId: plan.id }
  const change = wholeChange(onChanging)
  const arrange = useAction(actions.arrange, {
    done: (value) => t("arrange.done", value),
    onDone: () => {
      onClose()
      router.replace(window.location.pathname, { scroll: false })
    },
  })
  const copy = useAction(actions.copy, { done: (value) => t("copy.done", value), onDone: onClose })
  const clear = useAction(actions.clear, { done: (value) => t("clear.done", value), onDone: onClose })
  const remove = useAction(actions.remove, { done: t("remove.done"), onDone: onClose })
  const ids = dialog?.kind === "move" ? dialog.ids : []
  const moving = people.get(ids[0] ?? "")
  return (
    <>
      {dialog?.kind === "arrange" ? (
        <ArrangeDialog
          plan={plan}
          preview={preview}
          busy={arrange.busy}
          onClose={onClose}
          onApply={(settings) => change(() => arrange.run({ ...input, settings }))}
        />
      ) : null}
      {dialog?.kind === "copy" ? (
        <CopyDialog
          others={others}
          busy={copy.busy}
          onClose={onClose}
          onCopy={(fromPlanId) => change(() => copy.run({ ...input, fromPlanId }))}
        />
      ) : null}
      <ClearPlanDialog
        open={dialog?.kind === "clear"}
        {...{ seats, onClose }}
        busy={clear.busy}
        onConfirm={() => change(() => clear.run(input))}
      />
      <RemovePlanDialog
        open={dialog?.kind === "remove"}
        {...{ seats, onClose }}
        busy={remove.busy}
        onConfirm={() => remove.run(input)}
      />
      {dialog?.kind === "help" ? <HelpDialog onClose={onClose} /> : null}
      {moving ? (
        <MoveDialog
          key={moving.id}
          person={moving}
          ids={ids}
          judge={judge}
          seats={seats}
          people={people}
          geometry={plan.geometry}
          onClose={onClose}
          onPlace={(seatId) => {
            onPlace(ids, seatId)
            onClose()
          }}
        />
      ) : null}
    </>
  )
}
