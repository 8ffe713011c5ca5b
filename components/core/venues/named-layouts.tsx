"use client"

import { useTranslations } from "next-intl"
import { useMemo, useState } from "react"
import { SeatMap } from "@/components/seating/seat-map/seat-map"
import { Button } from "@/components/ui/button"
import { ConfirmDialog, Dialog } from "@/components/ui/dialog"
import { TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { MAX_LAYOUT_NAME, type NamedLayout } from "@/lib/core/venues/schema/named-layout"
import type { NamedLayoutActions } from "./types"

/** The layouts that sessions in a room can start from. Without `actions` they are only shown. */
export function NamedLayouts({
  layouts,
  actions,
}: {
  layouts: readonly NamedLayout[]
  actions: NamedLayoutActions | null
}) {
  const t = useTranslations("venues")
  const [open, setOpen] = useState<{ layout: NamedLayout; to: "rename" | "remove" } | null>(null)
  const close = (): void => setOpen(null)
  return (
    <Panel title={t("named.title")} padded>
      <p className="m-0 text-ink-2">{t("named.lead")}</p>
      <ul className="m-0 mt-3 grid list-none gap-4 p-0 sm:grid-cols-2 xl:grid-cols-4">
        {layouts.map((layout) => (
          <li key={layout.id} className="flex min-w-0 flex-col gap-2">
            <Drawing layout={layout} />
            {actions ? (
              <div className="flex gap-2">
                {(["rename", "remove"] as const).map((to) => (
                  <Button
                    key={to}
                    size="sm"
                    aria-label={t(`named.${to}Title`, { name: layout.name })}
                    onClick={() => setOpen({ layout, to })}
                  >
                    {t(`named.${to}`)}
                  </Button>
                ))}
              </div>
            ) : null}
          </li>
        ))}
      </ul>
      {actions && open?.to === "rename" ? <Rename layout={open.layout} actions={actions} onClose={close} /> : null}
      {actions && open?.to === "remove" ? <Remove layout={open.layout} actions={actions} onClose={close} /> : null}
    </Panel>
  )
}

function Drawing({ layout: { name, description } }: { layout: NamedLayout }) {
  const t = useTranslations("venues")
  const geometry = useMemo(() => hallGeometry(description), [description])
  return (
    <>
      <div className="flex h-44 justify-center border border-line-2 p-2">
        <SeatMap geometry={geometry} title={name} detail="blocks" className="max-h-full" />
      </div>
      <div className="break-words">
        <b>{name}</b> <span className="text-ink-2">{t("named.seats", { seats: geometry.seats.length })}</span>
      </div>
    </>
  )
}

type Editing = { layout: NamedLayout; actions: NamedLayoutActions; onClose: () => void }

function Rename({ layout, actions, onClose }: Editing) {
  const t = useTranslations("venues")
  const [name, setName] = useState(layout.name)
  const { run, busy } = useAction(actions.rename, { done: t("saved"), onDone: onClose })
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("named.renameTitle", { name: layout.name })}
      footer={
        <Button tone="primary" busy={busy} disabled={!name.trim()} onClick={() => run({ id: layout.id, name })}>
          {t("save")}
        </Button>
      }
    >
      <TextField
        label={t("named.name")}
        value={name}
        maxLength={MAX_LAYOUT_NAME}
        onChange={(event) => setName(event.target.value)}
      />
    </Dialog>
  )
}

function Remove({ layout: { id, name }, actions, onClose }: Editing) {
  const t = useTranslations("venues")
  const { run, busy } = useAction(actions.remove, { done: t("room.deleted", { room: name }), onDone: onClose })
  return (
    <ConfirmDialog
      open
      danger
      busy={busy}
      onClose={onClose}
      onConfirm={() => run({ id })}
      title={t("named.removeTitle", { name })}
      confirm={t("named.remove")}
    >
      {t("named.removeBody")}
    </ConfirmDialog>
  )
}
