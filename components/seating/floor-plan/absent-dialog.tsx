"use client"

import { type ReactElement, useState } from "react"
import type { WholeChange } from "@/components/seating/seat-editor/whole-change"
import { CheckField, SelectField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import { FieldsDialog } from "./fields-dialog"
import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"
import { useFloorWords } from "./use-words"

type Props = { floor: Floor; commands: Commands; id: string; whole: WholeChange }

/** Records that a guest, and perhaps their party, does not come: as their reply to the event, or as leave from this session. Nobody else moves. */
export function AbsentDialog({ floor, commands, id, whole }: Props): ReactElement {
  const { t } = useFloorWords()
  const close = (): void => floor.open(null)
  const finish = {
    done: t("absent.done"),
    onDone: (): void => {
      close()
      floor.select(null)
    },
  }
  const excuse = useAction(floor.actions.apply, finish)
  const decline = useAction(floor.actions.setAnswers, finish)
  const [chosen, setChosen] = useState([id])
  const [scope, setScope] = useState("event")
  const party = commands.partyOf(id).filter((member) => floor.placeOf.has(member))
  const followsHost = (member: string): boolean =>
    scope === "event" && chosen.includes(floor.guests.get(member)?.guestOfId ?? "")
  const absent = party.filter((member) => chosen.includes(member) || followsHost(member))
  const submit = async (): Promise<void> => {
    const shown = absent.map((participationId) => ({
      participationId,
      from: floor.placeOf.get(participationId)?.seatId ?? null,
      to: null,
    }))
    const ids = absent.filter((member) => !followsHost(member))
    if (scope === "session")
      return whole(() => excuse.run({ ...floor.target, change: { absent }, method: "leaveGap", shown }))
    // A reply leaves the seat to the organiser, who has just said what becomes of it.
    const replied = await decline.run({ eventId: floor.eventId, ids, column: "reply", values: ["DECLINED"] })
    if (replied?.ok) commands.unseat(absent)
  }
  return (
    <FieldsDialog
      title={t("absent.title")}
      lead={t("absent.lead")}
      confirm={t("absent.confirm")}
      busy={excuse.busy || decline.busy}
      disabled={absent.length === 0}
      onClose={close}
      onSubmit={submit}
    >
      {party.map((member) => (
        <CheckField
          key={member}
          label={floor.guests.get(member)?.shownName}
          checked={absent.includes(member)}
          disabled={followsHost(member)}
          onChange={({ target }) =>
            setChosen(target.checked ? [...chosen, member] : chosen.filter((other) => other !== member))
          }
        />
      ))}
      <SelectField
        label={t("absent.scope")}
        value={scope}
        hint={party.some(followsHost) ? t("absent.withHost") : undefined}
        onChange={({ target }) => setScope(target.value)}
      >
        <option value="event">{t("absent.event")}</option>
        <option value="session">{t("absent.session", { title: floor.title })}</option>
      </SelectField>
    </FieldsDialog>
  )
}
