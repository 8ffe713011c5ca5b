"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useEffect, useRef, useState } from "react"
import { Button, type ButtonTone } from "@/components/ui/button"
import { CopyButton } from "@/components/ui/copy-button"
import { TextField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import { copySharedTextAction, tickLinesAction } from "./actions"

type ShownProps = { round?: string; lang: string; onCopied?: () => void; children: ReactNode }

/** A notice on the screen. While its `round` waits, copying a selection of it is recorded as the button's copy is. */
export function ShownText({ round, lang, onCopied, children }: ShownProps): ReactNode {
  const box = useRef<HTMLDivElement>(null)
  const { run } = useAction(copySharedTextAction, { previews: true, quiet: true })
  useEffect(() => {
    const record = (): void => {
      const selection = document.getSelection()
      if (!round || !box.current || !selection || selection.isCollapsed || !selection.containsNode(box.current, true))
        return
      run({ round, isSelection: true })
      onCopied?.()
    }
    // A selection that begins outside the box sends its event elsewhere.
    document.addEventListener("copy", record)
    return () => document.removeEventListener("copy", record)
  })
  return (
    <div
      ref={box}
      lang={lang}
      className="whitespace-pre-line break-words rounded-md border border-line-2 bg-paper-2 px-4 py-3"
    >
      {children}
    </div>
  )
}

type Props = {
  round: string
  unit?: string
  isForStaff?: boolean
  about: string
  /** The number of people whom the text tells something. */
  count: number
  tone?: ButtonTone
  /** Shows the text above the buttons, and offers to add a sentence before its signature. */
  shown?: { text: string; signature: string; lang: string }
}

/** Copy and tick for a group, the staff or a unit. The tick names the round that was copied, even if the page has since shown a newer one. */
export function SharedTextControls({ round, unit, isForStaff, about, count, tone, shown }: Props): ReactNode {
  const t = useTranslations("byHand")
  const [copiedRound, setCopiedRound] = useState<string | null>(null)
  const [sentence, setSentence] = useState<string | null>(null)
  const copy = useAction(copySharedTextAction, { previews: true })
  const tick = useAction(tickLinesAction, { done: (value) => t("ticked", value), onDone: () => setSentence(null) })
  const withSentence = (text: string): string => {
    if (!shown || !sentence?.trim()) return text
    const end = text.length - (text.endsWith(shown.signature) ? shown.signature.length : 0)
    return `${text.slice(0, end).trimEnd()}\n${sentence.trim()}\n${text.slice(end)}`.trimEnd()
  }
  const loadText = async (): Promise<string | null> => {
    const outcome = await copy.run({ round, unit, isForStaff })
    return outcome?.ok ? withSentence(outcome.value) : null
  }
  const recordTick = async (): Promise<void> => {
    if (await tick.run({ round: copiedRound ?? round, unit, isForStaff, how: unit ? "via" : "group" }))
      setCopiedRound(null)
  }
  const onCopied = (): void => setCopiedRound(round)
  const reader = unit ? "Unit" : isForStaff ? "Staff" : "Group"
  const label = reader === "Group" && count === 0 ? t("tickGroupBare") : t(`tick${reader}`, { count })
  const buttons = (
    <>
      <CopyButton
        tone={tone}
        label={t(`copy${reader}`)}
        about={about}
        text={loadText}
        done={t(`copied${reader}`)}
        onCopied={onCopied}
      />
      <Button busy={tick.busy} aria-label={`${label} · ${about}`} onClick={recordTick}>
        {label}
      </Button>
    </>
  )
  if (!shown) return buttons
  return (
    <div className="flex flex-col gap-3">
      <ShownText round={round} lang={shown.lang} onCopied={onCopied}>
        {withSentence(shown.text)}
      </ShownText>
      {sentence === null ? null : (
        <TextField
          name="sentence"
          label={t("addSentence")}
          autoFocus
          maxLength={300}
          value={sentence}
          onChange={({ target }) => setSentence(target.value)}
        />
      )}
      <div className="flex flex-wrap gap-2">
        {buttons}
        {sentence === null ? (
          <Button tone="quiet" className="ml-auto" onClick={() => setSentence("")}>
            {t("addSentence")}
          </Button>
        ) : null}
      </div>
    </div>
  )
}
