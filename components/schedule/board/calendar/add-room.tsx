"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { NewRoomDialog } from "@/components/core/venues/new-room-dialog"
import { SelectField } from "@/components/ui/field"
import type { CalendarColumn } from "@/lib/core/meetings/rules/calendar-layout"
import { defaultHallNames } from "@/lib/core/venues/rules/default-names"
import type { Scene } from "../scene"

type Props = { scene: Scene; columns: readonly CalendarColumn[]; onAdd: (roomId: string) => void }

/** Gives the calendar another column, for one of the organisation's rooms or for a new one. */
export function AddRoom({ scene, columns, onAdd }: Props): ReactNode {
  const t = useTranslations("board")
  const rooms = scene.venues.flatMap((venue) => venue.rooms)
  const hidden = rooms.filter(({ id }) => !columns.includes(id))
  return (
    <div className="flex flex-wrap items-center gap-2">
      {hidden.length > 0 ? (
        <SelectField
          className="w-52"
          label={t("showRoom")}
          hideLabel
          value=""
          onChange={({ target }) => onAdd(target.value)}
        >
          <option value="">{t("showRoom")}</option>
          {hidden.map(({ id }) => (
            <option key={id} value={id}>
              {scene.roomName(id)}
            </option>
          ))}
        </SelectField>
      ) : null}
      {scene.addRoom ? (
        <NewRoomDialog
          action={scene.addRoom}
          venue={rooms.find(({ id }) => columns.includes(id))?.venueName ?? scene.venueName}
          layout={defaultHallNames().layouts[0]}
          onDone={onAdd}
        />
      ) : null}
    </div>
  )
}
