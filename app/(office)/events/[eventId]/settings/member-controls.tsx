"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { CheckField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import { AREAS, type Area, type MemberLine } from "@/lib/core/events/schema"
import { putMemberAction, removeMemberAction } from "./actions"

type Props = { eventId: string; member: MemberLine }

/** The areas that a clerk may edit. Each tick is saved at once. */
export function MemberAreas({ eventId, member }: Props) {
  const t = useTranslations("events")

  const put = useAction(putMemberAction, { done: t("settings.saved") })

  const areas = AREAS.filter((area) => member.areas.includes(area))
  const toggle = (area: Area, on: boolean) =>
    put.run({ eventId, userId: member.userId, areas: on ? [...areas, area] : areas.filter((other) => other !== area) })
  return (
    <fieldset className="m-0 flex flex-wrap gap-x-4 border-0 p-0" disabled={put.busy}>
      <legend className="sr-only">{t("members.areasOf", { name: member.name })}</legend>
      {AREAS.map((area) => (
        <CheckField
          key={area}
          label={t(`area.${area}`)}
          checked={areas.includes(area)}
          onChange={(changed) => toggle(area, changed.target.checked)}
        />
      ))}
    </fieldset>
  )
}

export function RemoveMember({ eventId, member }: Props) {
  const t = useTranslations("events")
  const remove = useAction(removeMemberAction, { done: t("members.removed") })
  return (
    <Button
      size="sm"
      busy={remove.busy}
      aria-label={t("members.removeLabel", { name: member.name })}
      onClick={() => remove.run({ eventId, userId: member.userId })}
    >
      {t("members.remove")}
    </Button>
  )
}
