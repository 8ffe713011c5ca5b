"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { ActionForm, FormDialog } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import type { Guide } from "@/lib/workflows/start/queries/guide"
import { addStaffAction, nameOwnersAction } from "../actions"
import { Step } from "./step"

type Props = Pick<Guide, "areas" | "staff"> & { eventId: string; hasMeetings: boolean }

/** The owners of all key tasks: one pick for each area, or one for all. */
export function OwnersStep({ eventId, areas, staff, hasMeetings }: Props) {
  const t = useTranslations("start.owners")
  const tasks = useTranslations("tasks")
  const [picked, setPicked] = useState<Readonly<Record<string, string>>>({})
  const owners = areas.map(({ area, ownerId }) => ({ area, ownerId: picked[area] ?? ownerId }))
  const shared = new Set(owners.map(({ ownerId }) => ownerId)).size === 1 ? (owners[0]?.ownerId ?? "") : ""
  const open = areas.reduce((sum, area) => sum + area.open, 0)
  if (!hasMeetings) return <Step id="owners" title={t("title")} state="later" summary={t("later")} />
  const pickForAll = (ownerId: string): void =>
    setPicked(ownerId === "" ? {} : Object.fromEntries(areas.map(({ area }) => [area, ownerId])))
  const form = (
    <div className="flex flex-col gap-2">
      {staff.length > 0 ? (
        <ActionForm
          action={nameOwnersAction}
          fixed={{ eventId, owners: owners.filter(({ ownerId }) => ownerId !== "") }}
          submit={t("save")}
          done={t("saved")}
        >
          <div className="grid gap-3 sm:grid-cols-2 lg:grid-cols-4">
            <Picker
              label={t("all")}
              empty={t("byArea")}
              from={staff}
              value={[shared]}
              onChange={([person]) => pickForAll(person?.id ?? "")}
            />
            {owners.map(({ area, ownerId }) => (
              <Picker
                key={area}
                label={tasks(`areas.${area}`)}
                empty={t("unchanged")}
                from={staff}
                value={[ownerId]}
                onChange={([person]) => setPicked({ ...picked, [area]: person?.id ?? "" })}
              />
            ))}
          </div>
        </ActionForm>
      ) : null}
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1 text-ink-2 text-sm">
        {t(staff.length > 0 ? "notListed" : "noStaff")}
        <FormDialog
          label={t("addStaff")}
          size="sm"
          action={addStaffAction}
          fixed={{ eventId }}
          submit={t("add")}
          onDone={({ id }) => staff.length === 0 && pickForAll(id)}
        >
          <TextField name="name" label={t("name")} maxLength={50} required />
          <PhoneField name="phone" label={t("phone")} maxLength={30} />
        </FormDialog>
      </div>
    </div>
  )
  return (
    <Step
      id="owners"
      title={t("title")}
      state={open > 0 ? "needed" : "done"}
      summary={open > 0 ? t("open", { count: open }) : t("done")}
    >
      {open > 0 ? (
        form
      ) : (
        <details>
          <summary className="text-blue text-sm">{t("change")}</summary>
          <div className="mt-2">{form}</div>
        </details>
      )}
    </Step>
  )
}
