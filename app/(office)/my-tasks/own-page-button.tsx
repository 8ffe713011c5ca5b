"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import { ownTaskPageAction } from "../events/[eventId]/tasks/actions"

/** Opens the user's own page of tasks, which needs no account and has their calendar. */
export function OwnPageButton({ eventId }: { eventId: string }) {
  const t = useTranslations("tasks")
  const { run, busy } = useAction(ownTaskPageAction, { onDone: ({ path }) => location.assign(path) })
  return (
    <Button size="sm" busy={busy} onClick={() => run({ eventId })}>
      {t("mine.ownPage")}
    </Button>
  )
}
