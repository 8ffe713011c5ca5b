"use client"

import type { ReactElement } from "react"
import { SettingsDialog } from "@/components/seating/banquet/settings-dialog"
import { SharePanel } from "@/components/seating/seat-change/share-panel"
import { CopyDialog } from "@/components/seating/seat-editor/copy-dialog"
import { ClearPlanDialog, RemovePlanDialog } from "@/components/seating/seat-editor/plan-confirmations"
import { useSeatingWords } from "@/components/seating/seat-editor/use-words"
import { wholeChange } from "@/components/seating/seat-editor/whole-change"
import { ConfirmDialog, Dialog } from "@/components/ui/dialog"
import { useAction } from "@/components/ui/use-action"
import { tableRings } from "@/lib/seating/rules/tables/ring"
import type { FloorData } from "@/lib/seating/schema/floor-page"
import { AbsentDialog } from "./absent-dialog"
import { FillDialog, MoveDialog, PartnerDialog, ReserveDialog } from "./guest-dialogs"
import { DetailsDialog, RoomDialog, SaveDialog, StartDialog } from "./layout-dialogs"
import { RuleDialog } from "./rules-panel"
import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"
import { useSeatRest } from "./use-seat-rest"
import { useFloorWords } from "./use-words"

const HELP = ["guests", "alone", "objects", "keys", "undo"] as const

function BanquetDialog({ floor, banquet }: { floor: Floor; banquet: NonNullable<FloorData["banquet"]> }): ReactElement {
  const close = (): void => floor.open(null)
  const save = useAction(floor.actions.saveTables, { onDone: close })
  const eating = (diet: string): number => banquet.people.filter((guest) => guest.diet === diet).length
  return (
    <SettingsDialog
      settings={floor.data.settings}
      rings={tableRings(floor.geometry)}
      people={new Map([...floor.guests].filter(([, { attends }]) => attends))}
      ranked={banquet.people.filter(({ rank }) => rank !== null).sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0))}
      knowsDiets={banquet.knowsDiets ? { halal: eating("halal"), vegetarian: eating("vegetarian") } : null}
      busy={save.busy}
      onClose={close}
      onSave={(tables) => wholeChange(floor.steps.expect)(() => save.run({ ...floor.target, tables }))}
    />
  )
}

/** The dialogs that act on the plan as a whole. */
function PlanDialogs({ floor }: { floor: Floor }): ReactElement | null {
  const { t } = useFloorWords()
  const seating = useSeatingWords().t
  const { actions, target, seats, plan } = floor
  const onClose = (): void => floor.open(null)
  const whole = wholeChange(floor.steps.expect)
  const anew = useSeatRest(floor, true)
  const clear = useAction(actions.clear, { done: (value) => seating("clear.done", value), onDone: onClose })
  const copy = useAction(actions.copy, { done: (value) => seating("copy.done", value), onDone: onClose })
  const remove = useAction(actions.remove, { done: seating("remove.done"), onDone: onClose })
  const locked = seats.filter((seat) => seat.locked).length
  const count = seats.length - locked
  switch (floor.dialog?.kind) {
    case "anew":
      return (
        <ConfirmDialog
          open
          onClose={onClose}
          title={t("anew.title")}
          confirm={t("anew.confirm")}
          busy={anew.busy}
          onConfirm={anew.start}
        >
          {t("anew.text", { count, locked })}
        </ConfirmDialog>
      )
    case "clear":
      return (
        <ClearPlanDialog
          open
          {...{ seats, onClose }}
          busy={clear.busy}
          onConfirm={() => whole(() => clear.run(target))}
        />
      )
    case "remove":
      return <RemovePlanDialog open {...{ seats, onClose }} busy={remove.busy} onConfirm={() => remove.run(target)} />
    case "copy":
      return (
        <CopyDialog
          others={floor.others}
          busy={copy.busy}
          onClose={onClose}
          onCopy={(fromPlanId) => whole(() => copy.run({ ...target, fromPlanId }))}
        />
      )
    case "share":
      return (
        <Dialog open onClose={onClose} title={t("menu.share")}>
          <SharePanel {...target} others={floor.others} slot={{ actions, sharedWith: plan.hallFrom?.title ?? null }} />
        </Dialog>
      )
    case "help":
      return (
        <Dialog open onClose={onClose} title={t("menu.help")}>
          <ul className="m-0 grid list-disc gap-2 pl-5">
            {HELP.map((topic) => (
              <li key={topic}>{t(`help.${topic}`)}</li>
            ))}
          </ul>
        </Dialog>
      )
    default:
      return null
  }
}

/** The open dialog of the floor plan. */
export function FloorDialogs({ floor, commands }: { floor: Floor; commands: Commands }): ReactElement | null {
  const { dialog, data } = floor
  const shared = { floor, commands, whole: wholeChange(floor.steps.expect) }
  switch (dialog?.kind) {
    case "move":
      return <MoveDialog {...shared} id={dialog.id} />
    case "fill":
      return <FillDialog {...shared} id={dialog.id} />
    case "absent":
      return <AbsentDialog {...shared} id={dialog.id} />
    case "partner":
      return <PartnerDialog floor={floor} id={dialog.id} />
    case "reserve":
      return <ReserveDialog {...shared} id={dialog.id} />
    case "rule":
      return <RuleDialog floor={floor} id={dialog.id} />
    case "start":
      return <StartDialog {...shared} />
    case "save":
      return <SaveDialog floor={floor} />
    case "room":
      return <RoomDialog {...shared} />
    case "details": {
      const object = floor.objectOf.get(dialog.id)
      return object ? <DetailsDialog {...{ floor, object }} /> : null
    }
    case "banquet":
      return data.banquet ? <BanquetDialog floor={floor} banquet={data.banquet} /> : null
    default:
      return <PlanDialogs floor={floor} />
  }
}
