"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ComponentProps, useState } from "react"
import type { z } from "zod"
import { FormDialog } from "@/components/ui/action-form"
import { Dialog } from "@/components/ui/dialog"
import { TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { TickGroups } from "@/components/ui/tick-groups"
import type { addDeviceInput, MeetingInEvent, ownDeviceInput } from "@/lib/day/attendance/schema/inputs"
import type { Outcome } from "@/lib/kernel/outcome"

type Paired = Promise<Outcome<{ code: string; address: string; qr: string }>>

/** Adds a device, and shows its pairing code once. */
export function NewDevice({
  eventId,
  add,
  meetings,
}: {
  eventId: string
  add: (fields: z.input<typeof addDeviceInput>) => Paired
  meetings: ComponentProps<typeof TickGroups>["things"]
}) {
  const t = useTranslations("attendance.devices")
  const [made, setMade] = useState<{ code: string; address: string; qr: string } | null>(null)
  return (
    <>
      <FormDialog
        tone="primary"
        wide
        label={t("add")}
        submit={t("makeCode")}
        action={add}
        fixed={{ eventId }}
        onDone={setMade}
      >
        <FieldGroup least={240}>
          <TextField name="door" label={t("door")} placeholder={t("doorExample")} required maxLength={20} />
          <TextField name="name" label={t("name")} required maxLength={40} />
        </FieldGroup>
        <TickGroups name="meetingIds" legend={t("meetings")} things={meetings} least={300} />
      </FormDialog>
      <Dialog
        open={made !== null}
        onClose={() => setMade(null)}
        title={t("code")}
        lead={t("codeHow", { address: made?.address ?? "" })}
      >
        <output className="block text-center font-bold text-[40px] tracking-wider">
          {made?.code.replace(/^..../, "$&-")}
        </output>
        {/* biome-ignore lint/performance/noImgElement: made for this moment, not a file */}
        <img src={made?.qr} alt={t("codePicture")} width={220} height={220} className="mx-auto" />
      </Dialog>
    </>
  )
}

/** Makes the user's own browser a device for one meeting, and opens it. */
export function OwnDevice({
  add,
  title,
  ...fields
}: MeetingInEvent & {
  title: string
  add: (fields: z.input<typeof ownDeviceInput>) => Promise<Outcome<{ code: string }>>
}) {
  const t = useTranslations("attendance.devices")
  const locale = useLocale()
  return (
    <FormDialog
      size="sm"
      label={t("own")}
      about={title}
      submit={t("begin")}
      action={add}
      fixed={fields}
      onDone={({ code }) => location.assign(`/check-in?lang=${locale}#code=${code}&meeting=${fields.meetingId}`)}
    >
      <TextField name="door" label={t("door")} placeholder={t("doorExample")} required maxLength={20} />
    </FormDialog>
  )
}
