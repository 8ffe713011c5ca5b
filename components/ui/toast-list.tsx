"use client"

import { Toast } from "@base-ui/react/toast"
import { useTranslations } from "next-intl"
import { type ReactElement, useEffect, useLayoutEffect } from "react"
import { subscribeToToasts } from "./toasts"

/** Shows the last three messages of `useToast`. F6 moves the focus to them. */
export const ToastList = (): ReactElement => (
  <Toast.Provider>
    <Viewport />
  </Toast.Provider>
)

function Viewport(): ReactElement {
  const t = useTranslations("shell")
  const { toasts, add, close } = Toast.useToastManager()
  // Before the page's effects, which may show a toast.
  useLayoutEffect(
    () =>
      subscribeToToasts((description, type = "done", offer) => {
        const actionProps = offer && { children: offer.label, onClick: () => offer.onSelect() }
        add({ description, type, actionProps, timeout: type === "refused" ? 0 : 5000 })
      }),
    [add],
  )
  useEffect(() => {
    // Base UI would bring an older toast back when there is room again.
    for (const { id, limited, transitionStatus } of toasts) if (limited && transitionStatus !== "ending") close(id)
    const dismissRefusals = ({ type, target }: Event): void => {
      if (!(target instanceof Element) || target.closest("[data-toasts]")) return
      if (type !== "submit" && !target.closest("button, a")) return
      for (const toast of toasts) if (toast.type === "refused") close(toast.id)
    }
    const ending = new AbortController()
    for (const type of ["click", "submit"])
      document.addEventListener(type, dismissRefusals, { capture: true, signal: ending.signal })
    return () => ending.abort()
  }, [toasts, close])
  return (
    <Toast.Viewport
      data-toasts
      aria-label={t("toasts")}
      className="no-print pointer-events-none fixed right-3 bottom-3 left-3 z-50 flex flex-col-reverse items-center gap-2"
    >
      {toasts.map((toast) => (
        <Toast.Root
          key={toast.id}
          toast={toast}
          // Keyboard shortcuts and form guards treat role="dialog" as a modal dialog.
          role="group"
          // biome-ignore lint/a11y/useValidAriaValues: removes the attribute, which a group may not have
          aria-modal={undefined}
          swipeDirection={[]}
          className={`pointer-events-auto flex max-w-xl items-start gap-3 rounded-md border px-4 py-2 text-ink shadow-float ${toast.type === "refused" ? "border-seal bg-seal-soft" : "border-pine bg-pine-soft"}`}
        >
          <span aria-hidden="true" className={toast.type === "refused" ? "text-seal" : "text-pine"}>
            {toast.type === "refused" ? "●" : "✓"}
          </span>
          <Toast.Description render={<span />} className="min-w-0 flex-1" />
          <Toast.Action
            onClick={() => close(toast.id)}
            className="min-h-7 border-0 bg-transparent text-blue underline"
          />
          <Toast.Close
            aria-label={t("close")}
            aria-hidden={false}
            className="h-7 w-7 border-0 bg-transparent text-ink-2 leading-none"
          >
            ×
          </Toast.Close>
        </Toast.Root>
      ))}
    </Toast.Viewport>
  )
}
