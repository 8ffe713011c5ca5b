"use client"

import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { Button } from "@/components/ui/button"
import { unusedWords } from "@/lib/workflows/placeholders/rules/paste/marks"
import type { PasteKind } from "@/lib/workflows/placeholders/rules/paste/read-paste"
import { SourceText } from "./source-text"
import { type Paste, type Pasted, TYPED } from "./use-paste"

type Props = {
  paste: Paste
  pasted: Pasted
  busy: boolean
  mayInvite: boolean
  /** `isFinal`: what is still open is not wanted. */
  onSave: (isFinal: boolean) => void
  onReadAs: (kind: PasteKind, rereads?: boolean) => void
}

/** The source beside the table, with what is left to decide. */
export function PasteResult({ paste, pasted: { reading }, busy, mayInvite, onSave, onReadAs }: Props): ReactElement {
  const t = useTranslations("unitTable.paste")
  const { chosen, lines } = paste
  const own = paste.proposals.filter(({ line }) => line !== TYPED)
  const offered = own.filter(({ doubt }) => doubt).length
  const clear = own.length - offered
  const unused = unusedWords(lines).length
  const otherKind = reading.kind === "paragraph" ? "replies" : "paragraph"
  const addRow = (): void => {
    if (!chosen) return
    const unit = chosen.text.slice(0, 100)
    paste.propose({
      line: chosen.line,
      doubt: null,
      options: [{ kind: "add", unit, askedFor: "", isObserver: false, person: null, byName: false }],
    })
  }
  return (
    <>
      <div className="px-4 py-2">
        <SourceText lines={lines} chosen={chosen} onChoose={paste.choose} />
      </div>
      <div className="grid gap-2 border-line-2 border-t p-4 text-sm">
        <p role="status" className="m-0 text-ink-2">
          {chosen
            ? t("placing", { text: chosen.text })
            : [
                offered > 0 && t("offered", { count: offered }),
                unused > 0 && t("unused", { count: unused }),
                reading.oldLines > 0 && t("old", { count: reading.oldLines }),
                own.length + unused === 0 && t("nothingNew"),
              ]
                .filter(Boolean)
                .join(" ")}
        </p>
        <div className="flex flex-wrap gap-2">
          {chosen && mayInvite ? <Button onClick={addRow}>{t("asUnit")}</Button> : null}
          {clear > 0 ? (
            <Button tone="primary" busy={busy} onClick={() => onSave(false)}>
              {t("save", { count: clear })}
            </Button>
          ) : (
            <Button busy={busy} onClick={() => onSave(true)}>
              {t(offered + unused > 0 ? "ignoreRest" : "done")}
            </Button>
          )}
          <Button tone="quiet" onClick={() => paste.show(null)}>
            {t(clear > 0 ? "discard" : "next")}
          </Button>
          {reading.oldLines > 0 ? (
            <Button tone="quiet" onClick={() => onReadAs(reading.kind, true)}>
              {t("reread")}
            </Button>
          ) : null}
          {mayInvite ? (
            <Button tone="quiet" onClick={() => onReadAs(otherKind)}>
              {t(`readAs.${otherKind}`)}
            </Button>
          ) : null}
        </div>
      </div>
    </>
  )
}
