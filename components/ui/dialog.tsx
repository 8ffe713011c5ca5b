"use client"

import { Dialog as Base } from "@base-ui/react/dialog"
import { useTranslations } from "next-intl"
import { type ReactNode, useRef } from "react"
import { Button } from "./button"
import { mayDiscard } from "./typed-work"

/**
 * A modal dialog: keeps the focus inside, closes with Escape, stops the page behind from scrolling. Controlled by
 * `open`. Escape, the cross and a click beside it ask first when something was typed and not saved.
 */
export function Dialog({
  open,
  onClose,
  title,
  lead,
  children,
  footer,
  wide,
  above,
}: {
  open: boolean
  onClose: () => void
  title: ReactNode
  lead?: ReactNode
  children?: ReactNode
  footer?: ReactNode
  wide?: boolean
  /** It may open over another dialog. */
  above?: boolean
}) {
  const t = useTranslations("shell")
  const popup = useRef<HTMLDivElement>(null)
  return (
    <Base.Root
      open={open}
      onOpenChange={(next, change) => {
        if (next) return
        if (mayDiscard(popup.current, t("discardTyped"))) onClose()
        else change.cancel()
      }}
    >
      <Base.Portal>
        <Base.Backdrop
          className="fixed inset-0"
          style={{ background: "rgba(28,27,25,.35)", zIndex: above ? 60 : 40 }}
        />
        <Base.Popup
          ref={popup}
          className="fixed top-1/2 left-1/2 flex max-h-[92vh] w-[calc(100vw-24px)] flex-col rounded-lg border border-line bg-white shadow-float"
          style={{ transform: "translate(-50%, -50%)", maxWidth: wide ? 880 : 560, zIndex: above ? 70 : 50 }}
        >
          <div className="flex items-start gap-3 border-line-2 border-b px-5 py-3">
            <div className="min-w-0 flex-1">
              <Base.Title className="m-0 font-semibold text-[18px]">{title}</Base.Title>
              {lead ? <Base.Description className="m-0 text-[14px] text-ink-2">{lead}</Base.Description> : null}
            </div>
            <Base.Close
              aria-label={t("close")}
              className="-mr-2 h-8 w-8 rounded-md border-0 bg-transparent text-[20px] text-ink-2 leading-none hover:bg-paper-2"
            >
              ×
            </Base.Close>
          </div>
          <div className="min-h-0 flex-1 overflow-auto px-5 py-4">{children}</div>
          {footer ? (
            <div data-dialog-footer className="flex flex-wrap justify-end gap-2 border-line-2 border-t px-5 py-3">
              {footer}
            </div>
          ) : null}
        </Base.Popup>
      </Base.Portal>
    </Base.Root>
  )
}

/** Confirms an action that cannot be undone. `children` describe its consequences. */
export function ConfirmDialog({
  open,
  onClose,
  onConfirm,
  title,
  confirm,
  busy,
  danger,
  children,
}: {
  open: boolean
  onClose: () => void
  onConfirm: () => void
  title: ReactNode
  confirm: ReactNode
  busy?: boolean
  danger?: boolean
  children?: ReactNode
}) {
  const t = useTranslations("shell")
  return (
    <Dialog
      open={open}
      onClose={onClose}
      title={title}
      footer={
        <>
          <Button onClick={onClose}>{t("cancel")}</Button>
          <Button tone={danger ? "danger" : "primary"} busy={busy} onClick={onConfirm}>
            {confirm}
          </Button>
        </>
      }
    >
      {children}
    </Dialog>
  )
}
