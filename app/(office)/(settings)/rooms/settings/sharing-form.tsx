"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField } from "@/components/ui/field"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { SharingPreview } from "@/lib/core/directory/queries/sharing"
import { chooseSharingAction } from "./actions"

/** The bodies and events that would open, of which some can stay restricted, and the button that turns sharing on. */
export function SharingForm({ bodies, events }: Pick<SharingPreview, "bodies" | "events">) {
  const t = useTranslations("directory.sharing")
  // The choice outlives the list's filter and pages.
  const [restricted, setRestricted] = useState<string[]>([])
  const lines = [
    ...bodies.map((body) => ({ ...body, about: t("body") })),
    ...events.map((event) => ({ ...event, about: event.startsOn })),
  ]
  const rows = lines.map(({ id, name, about, people }) => ({
    key: id,
    cells: [
      name,
      about,
      people,
      <CheckField
        key="restricted"
        label={t("keepRestricted")}
        aria-label={`${t("keepRestricted")} · ${name}`}
        checked={restricted.includes(id)}
        onChange={({ target }) =>
          setRestricted(target.checked ? [...restricted, id] : restricted.filter((other) => other !== id))
        }
      />,
    ],
  }))
  return (
    <>
      {rows.length > 0 ? (
        <Panel title={t("opening")} aside={t("openingAside")}>
          <List
            label={t("opening")}
            columns={[t("name"), t("about"), t("people"), { title: t("keepRestricted"), actions: true }]}
            rows={rows}
          />
        </Panel>
      ) : null}
      <div>
        <FormDialog
          tone="primary"
          label={t("turnOn")}
          lead={t("turnOnLead", { count: restricted.length })}
          submit={t("turnOn")}
          done={t("isOn")}
          action={chooseSharingAction}
          fixed={{ on: true, restricted }}
        />
      </div>
    </>
  )
}
