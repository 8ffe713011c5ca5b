import type { ReactNode } from "react"
import { joinUrlInput } from "@/lib/core/meetings/schema/joining"
import type { OwnMeeting } from "./meeting-standing"

/** Opens the meeting's link. It sends no referrer, because the address of this page is the reader's secret. */
export function JoinLink({
  words: { t },
  entry,
  className,
}: Pick<OwnMeeting, "words" | "entry"> & { className: string }): ReactNode {
  // A published plan may come from an event file, so its link is checked again.
  if (!entry.joinUrl || entry.away || !joinUrlInput.safeParse(entry.joinUrl).success) return null
  return (
    <a
      href={entry.joinUrl}
      target="_blank"
      rel="noreferrer"
      aria-label={t("joinOf", { title: entry.title })}
      className={className}
    >
      {t("join")}
    </a>
  )
}
