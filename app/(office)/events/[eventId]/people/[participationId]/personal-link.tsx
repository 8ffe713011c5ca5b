"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { replaceAllLinksAction, unlockHolderAction } from "@/app/(office)/directory/links/actions"
import { Button } from "@/components/ui/button"
import { ConfirmDialog } from "@/components/ui/dialog"
import { TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { EndedLinksReport } from "@/components/workflows/links/ended-links"
import { LinkCheckNote, ReplaceAllLinks } from "@/components/workflows/links/holder-tools"
import type { LinkCheckState } from "@/lib/workflows/links/schema"
import { revokeLinkAction, showLinkAction } from "./actions"

type Props = {
  eventId: string
  participationId: string
  personId: string
  name: string
  check: LinkCheckState | null
  origin: string | null
}

/** 专属链接: shows the link, replaces all the person's addresses, or closes this event to them. */
export function PersonalLink({ eventId, participationId, personId, name, check, origin }: Props) {
  const t = useTranslations("people")
  const [path, setPath] = useState("")
  const [isAsking, setAsking] = useState(false)
  const showing = useAction(showLinkAction, { onDone: (link) => setPath(link.path) })
  const revoke = useAction(revokeLinkAction, {
    done: ({ revoked }) => t("link.revoked", { count: revoked }),
    onDone: () => {
      setPath("")
      setAsking(false)
    },
  })
  const input = { eventId, participationId }
  return (
    <Panel className="mt-4" padded title={t("link.title")} aside={t("link.lead")}>
      <EndedLinksReport>
        <div className="flex flex-col gap-3">
          {path && origin ? (
            <TextField
              label={t("link.address", { name })}
              hint={t("link.hint")}
              readOnly
              value={origin + path}
              onFocus={(event) => event.target.select()}
            />
          ) : null}
          {path ? (
            <a href={path} target="_blank" rel="noreferrer" className="self-start py-1 text-blue underline">
              {t("link.preview")}
            </a>
          ) : null}
          <LinkCheckNote check={check} unlock={unlockHolderAction} />
          <div className="flex flex-wrap gap-2">
            <Button busy={showing.busy} onClick={() => showing.run(input)}>
              {t("link.show")}
            </Button>
            <ReplaceAllLinks personId={personId} action={replaceAllLinksAction} onDone={() => setPath("")} />
            <Button tone="danger" onClick={() => setAsking(true)}>
              {t("link.revoke")}
            </Button>
          </div>
        </div>
      </EndedLinksReport>
      <ConfirmDialog
        open={isAsking}
        onClose={() => setAsking(false)}
        danger
        busy={revoke.busy}
        title={t("link.revoke")}
        confirm={t("link.revoke")}
        onConfirm={() => revoke.run(input)}
      >
        {t("link.warning", { name })}
      </ConfirmDialog>
    </Panel>
  )
}
