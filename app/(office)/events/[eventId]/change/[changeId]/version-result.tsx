import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { buttonClass, LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import type { EventHead } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { momentLabel } from "@/lib/kernel/zoned"
import { currentLocale } from "@/lib/platform/i18n"
import { type AppliedVersion, loadAddresseeIds, loadReseated } from "@/lib/workflows/late-change/queries/result"
import { groupCardChanges } from "@/lib/workflows/late-change/rules/card-changes"
import { ChangeResult } from "../_components/result"
import { Calls } from "./calls"

type Props = { actor: Actor; event: EventHead; version: AppliedVersion }

/** The same page for all that one version has changed. */
export async function VersionResult({ actor, event: { id: eventId, zone }, version }: Props): Promise<ReactElement> {
  const [t, locale, ids, reseated] = await Promise.all([
    getTranslations("lateChange"),
    currentLocale(),
    loadAddresseeIds(eventId, version),
    loadReseated(eventId, version),
  ])
  const { number, publishedAt, authorName: by } = version
  return (
    <>
      <PageHead
        title={t("result.version", { number })}
        lead={t("result.lead", { time: momentLabel(publishedAt, zone, locale), by, count: ids.size })}
        actions={
          <>
            <LinkButton href={`/events/${eventId}/notices`}>{t("progress.pages.notices")}</LinkButton>
            <a
              className={buttonClass("primary")}
              href={`/api/events/${eventId}/documents/change/${version.id}`}
              target="_blank"
              rel="noreferrer"
            >
              {t("record.papers")}
            </a>
          </>
        }
      />
      <ChangeResult
        calls={<Calls {...{ actor, eventId, ids }} since={publishedAt} />}
        cards={groupCardChanges(reseated)}
        covers={[]}
        zone={zone}
      />
    </>
  )
}
