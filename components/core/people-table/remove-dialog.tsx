"use client"

import { useTranslations } from "next-intl"
import { ConfirmDialog, Dialog } from "@/components/ui/dialog"
import { useList } from "@/components/ui/use-list"
import { sumDependents } from "@/lib/core/people/rules/dependents"
import { HANGING, type RosterRow } from "@/lib/core/people/schema"

/** Confirms the deletion of people and lists what will be deleted with them, or says who cannot be deleted. */
export function RemoveDialog({
  people,
  open,
  busy,
  onClose,
  onConfirm,
}: {
  people: readonly Pick<RosterRow, "displayName" | "hanging" | "mustStay">[]
  open: boolean
  busy: boolean
  onClose: () => void
  onConfirm: () => void
}) {
  const t = useTranslations("people")
  const list = useList()
  const total = sumDependents(people)
  const hangs = HANGING.filter((kind) => total[kind] > 0)
  const named = (some: typeof people): string =>
    list(some.slice(0, 12).map(({ displayName }) => displayName)) + (some.length > 12 ? "…" : "")
  const staying = people.filter(({ mustStay }) => mustStay)
  if (staying.length > 0)
    return (
      <Dialog open={open} onClose={onClose} title={t("remove.cannot")}>
        <p className="m-0">{t("remove.mustStay", { names: named(staying) })}</p>
      </Dialog>
    )
  return (
    <ConfirmDialog
      open={open}
      onClose={onClose}
      onConfirm={onConfirm}
      busy={busy}
      danger
      title={t("remove.title", { count: people.length })}
      confirm={t("remove.confirm")}
    >
      <p className="m-0 mb-2">{named(people)}</p>
      {hangs.length > 0 ? (
        <>
          <p className="m-0">{t("remove.hangs")}</p>
          <ul className="m-0 my-1 list-disc pl-5">
            {hangs.map((kind) => (
              <li key={kind}>{t(`hanging.${kind}`, { count: total[kind] })}</li>
            ))}
          </ul>
        </>
      ) : (
        <p className="m-0">{t("remove.nothing")}</p>
      )}
      <p className="m-0 text-[14px] text-ink-2">{t("remove.published")}</p>
    </ConfirmDialog>
  )
}
