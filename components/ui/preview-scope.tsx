"use client"

import { useTranslations } from "next-intl"
import {
  type ComponentProps,
  createContext,
  type ReactElement,
  type ReactNode,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from "react"
import { flushSync } from "react-dom"
import { isSame } from "@/lib/kernel/same"
import { Callout } from "./panel"

const IsVoid = createContext(false)
/** Changes the number of the scope's inputs that differ from the previewed ones. */
const CountEdited = createContext<(update: (count: number) => number) => void>(() => undefined)

/** Ties a preview to the fields that it was made from. Its buttons are also stopped by an invalid field in it. */
export function PreviewScope({ children }: { children: ReactNode }): ReactElement {
  const [edited, setEdited] = useState(0)
  return (
    <CountEdited value={setEdited}>
      <IsVoid value={edited > 0}>
        <div data-fields className="contents">
          {children}
        </div>
      </IsVoid>
    </CountEdited>
  )
}

function useVoidsPreview(isEdited: boolean): void {
  const count = useContext(CountEdited)
  useLayoutEffect(() => {
    if (!isEdited) return
    count((edited) => edited + 1)
    return () => count((edited) => edited - 1)
  }, [isEdited, count])
}

/**
 * Voids the scope's preview while the two differ. `current` follows every key. `previewed` must come with the preview,
 * so that one that arrives after a field has changed is void from the start.
 */
export function PreviewInputs<T>({ current, previewed }: { current: T; previewed: T }): null {
  useVoidsPreview(!isSame(current, previewed))
  return null
}

const normalise = (text: string): string => text.replace(/\r\n?/g, "\n").trim()

function differsFromDefault(field: Element): boolean {
  if (field instanceof HTMLSelectElement)
    return (
      field.selectedIndex !==
      Math.max(
        0,
        [...field.options].findIndex(({ defaultSelected }) => defaultSelected),
      )
    )
  if (field instanceof HTMLInputElement && field.matches("[type=checkbox], [type=radio]"))
    return field.checked !== field.defaultChecked
  const isText = field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement
  return isText && normalise(field.value) !== normalise(field.defaultValue)
}

/** `PreviewInputs` for a form of uncontrolled fields, whose default values are the previewed ones. */
export function PreviewForm(props: Omit<ComponentProps<"form">, "ref" | "onChange" | "onBlur">): ReactElement {
  const form = useRef<HTMLFormElement>(null)
  const [isEdited, setEdited] = useState(false)
  const compare = (): void => setEdited([...(form.current?.elements ?? [])].some(differsFromDefault))
  useVoidsPreview(isEdited)
  // A new preview brings new default values, and the user may have typed before the scripts arrived.
  useEffect(compare)
  // At once, because a press that was made before the scripts arrived is replayed right after the typing.
  return <form {...props} ref={form} onChange={() => flushSync(compare)} onBlur={compare} />
}

/** For a preview that contains its own fields, and so must stay on the screen when it is void. */
export const useIsPreviewVoid = (): boolean => useContext(IsVoid)

/** A preview with its confirmation, or a note while it is void. `button`: the label of the button that renews it. */
export function CurrentPreview({ button, children }: { button?: string; children: ReactNode }): ReactNode {
  const t = useTranslations("shell.preview")
  if (!useIsPreviewVoid()) return children
  return (
    <Callout tone="amber" title={t("void")}>
      {button ? t("renew", { button }) : null}
    </Callout>
  )
}
