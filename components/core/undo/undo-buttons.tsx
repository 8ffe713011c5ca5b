"use client"

import { useTranslations } from "next-intl"
import { type MouseEvent, type ReactNode, useState } from "react"
import { Button, type ButtonSize } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { isSecondClick } from "@/components/ui/pointer/double-click"
import { type HistoryOptions, type PageHistory, useHistory } from "./use-history"
import { useUndoKeys } from "./use-undo-keys"

/** The second click of a double click means what the first one has done already. */
export const once = (act: () => void) => (event: MouseEvent) => {
  if (!isSecondClick(event)) act()
}

/** Undo and redo. Their descriptions name the change they would take back or make again. */
export function UndoButtons({
  history,
  disabled = false,
  size,
}: {
  history: PageHistory
  disabled?: boolean
  size?: ButtonSize
}) {
  const t = useTranslations("undo")
  // Redo stays once it has appeared, so that it does not vanish under the pointer or the focus.
  const [showsRedo, setShowsRedo] = useState(false)
  if (history.canRedo && !showsRedo) setShowsRedo(true)
  return (
    <span className="inline-flex items-center gap-1">
      <Button
        size={size}
        disabled={disabled || !history.canUndo}
        title={history.undoLabel}
        onClick={once(history.undo)}
      >
        {t("undo")}
      </Button>
      {showsRedo ? (
        <Button
          size={size}
          disabled={disabled || !history.canRedo}
          title={history.redoLabel}
          onClick={once(history.redo)}
        >
          {t("redo")}
        </Button>
      ) : null}
      <Link href={history.address} className="ml-1 whitespace-nowrap text-[14px] text-blue">
        {t("title")}
      </Link>
    </span>
  )
}

/** The buttons and their keys, for a page that is read again after each of its changes. */
export function PageUndo(options: HistoryOptions): ReactNode {
  const history = useHistory(options)
  useUndoKeys(history, true)
  return <UndoButtons history={history} />
}
