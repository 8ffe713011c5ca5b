"use client"

import { type FormEvent, type ReactNode, useState } from "react"
import type { Editing } from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"
import { Button, type ButtonSize, type ButtonTone } from "./button"
import { Dialog } from "./dialog"
import { formValues } from "./form-values"
import { Callout } from "./panel"
import { useRefusalWords } from "./refusal-words"
import { RefusedFields } from "./refused-fields"
import { useAction } from "./use-action"

type Props<I, T> = {
  action: (input: I, editing?: Editing) => Promise<Outcome<T>>
  /** The part of the input that nobody types. The rest comes from the fields (form-values.ts); the action checks it. */
  fixed: Partial<I>
  submit: string
  /** The message after success. */
  done?: string
  onDone?: (value: T) => void
  /** Empties the fields after success. */
  again?: boolean
  children?: ReactNode
}

const bringIntoView = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: "center" })

/** A form that sends its fields to a server action. A refusal is shown above the button and at its fields, and what was typed stays. */
export function ActionForm<I, T>({ action, fixed, submit, done, onDone, again, children }: Props<I, T>) {
  const words = useRefusalWords()
  const { run, busy, refusal } = useAction(action, { done, onDone, quiet: true })
  const send = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    event.stopPropagation()
    const form = event.currentTarget
    const outcome = await run({ ...formValues(form), ...fixed } as I)
    if (outcome?.ok && again) form.reset()
  }
  return (
    <form method="post" onSubmit={send} className="flex flex-col gap-3">
      <RefusedFields refusal={refusal}>{children}</RefusedFields>
      {refusal ? (
        <div ref={bringIntoView}>
          <Callout tone="seal" title={words(refusal)} />
        </div>
      ) : null}
      <div>
        <Button type="submit" tone="primary" busy={busy}>
          {submit}
        </Button>
      </div>
    </form>
  )
}

type Opener = {
  label: string
  /** What it is about, where a page has several such buttons. */
  about?: string
  tone?: ButtonTone
  size?: ButtonSize
}

/** A button that opens an ActionForm in a dialog. With `onClose` it is open and has no button, for an entry of a menu. */
export function FormDialog<I, T>({
  label,
  about,
  tone,
  size,
  lead,
  wide,
  onClose,
  ...form
}: Props<I, T> & Opener & { lead?: string; wide?: boolean; onClose?: () => void }) {
  const [open, setOpen] = useState(false)
  const title = about ? `${label} · ${about}` : label
  const close = onClose ?? (() => setOpen(false))
  const finish = (value: T) => {
    if (!form.again) close()
    form.onDone?.(value)
  }
  return (
    <>
      {onClose ? null : (
        <Button tone={tone} size={size} aria-label={about ? title : undefined} onClick={() => setOpen(true)}>
          {label}
        </Button>
      )}
      <Dialog open={open || onClose !== undefined} onClose={close} title={title} lead={lead} wide={wide}>
        <ActionForm {...form} onDone={finish} />
      </Dialog>
    </>
  )
}

/** A button that calls a server action at once. */
export function ActionButton<I, T>({
  label,
  about,
  tone,
  size,
  action,
  input,
  done,
  onDone,
}: Opener & Pick<Props<I, T>, "action" | "done" | "onDone"> & { input: I }) {
  const { run, busy } = useAction(action, { done, onDone })
  return (
    <Button tone={tone} size={size} busy={busy} aria-label={about && `${label} · ${about}`} onClick={() => run(input)}>
      {label}
    </Button>
  )
}
