import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { TurnButton } from "@/components/core/undo/turn-button"
import { Panel } from "@/components/ui/panel"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { StepArea } from "@/lib/core/undo-steps/schema"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { pastImportsFor } from "@/lib/workflows/undo/queries/imports"
import { undoOrRedoAction } from "../events/[eventId]/history/actions"

/** `action`: as the list declares it. `list`: its name, where others share that action. Without an event, the list is the office's. */
type Props = { area: StepArea; action: string; eventId?: string; list?: string }

/** The latest imports of a list, each with its undo. */
export async function PastImports({ area, action, eventId, list }: Props): Promise<ReactNode> {
  const { zone, imports } = await pastImportsFor(await requireActor(), area, action, eventId, list)
  if (imports.length === 0) return null
  const t = await getTranslations("undo")
  const locale = await currentLocale()
  return (
    <Panel title={t("imports.title")}>
      <ul className="m-0 list-none p-0">
        {imports.map(({ step, at, byName, undoneByName, created, updated, isFinal, mayUndo }) => (
          <li
            key={step.id}
            className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2 last:border-b-0"
          >
            <span className="text-[14px] text-ink-2">
              {momentLabel(at, zone, locale)} · {byName}
            </span>
            <span className="min-w-0 flex-1 basis-48 break-words">
              {step.title} · {t("imports.counts", { created, updated })}
            </span>
            {undoneByName !== null || isFinal ? (
              <span className="text-[14px] text-ink-2">
                {undoneByName === null ? t("imports.final") : t("imports.undone", { name: undoneByName })}
              </span>
            ) : null}
            {mayUndo ? (
              <TurnButton
                eventId={eventId ?? OFFICE_ID}
                stepId={step.id}
                redo={false}
                what={step.title}
                label={t("imports.undo")}
                turn={undoOrRedoAction}
              />
            ) : null}
          </li>
        ))}
      </ul>
    </Panel>
  )
}
