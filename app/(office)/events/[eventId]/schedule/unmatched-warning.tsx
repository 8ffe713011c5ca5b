import { getLocale, getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { Callout } from "@/components/ui/panel"
import { listUnmatchedSessions } from "@/lib/core/meetings/queries/unmatched"
import { listed } from "@/lib/kernel/listed"
import { requireActor } from "@/lib/platform/auth"

/** Shown while sessions name participants who are not on the list. */
export async function UnmatchedWarning({ eventId }: { eventId: string }): Promise<ReactElement | null> {
  const titles = (await listUnmatchedSessions(await requireActor(), eventId)).map(({ title }) => title)
  if (titles.length === 0) return null
  const t = await getTranslations("meetings.signUps")
  return (
    <div className="mb-3">
      <Callout tone="amber">{t("unmatched", { titles: listed(titles, await getLocale()) })}</Callout>
    </div>
  )
}
