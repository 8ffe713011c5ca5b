import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { mayEditOffice } from "@/lib/core/office/policy"
import { listed } from "@/lib/kernel/listed"
import { officeZone } from "@/lib/kernel/office-profile"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { heldFor } from "@/lib/workflows/restore/queries/held"
import { DECISIONS } from "@/lib/workflows/restore/schema"
import { askAllToCheckAction, resumeSendingAction } from "../actions"

const COLUMNS = ["subject", "channel", "count", "written", "origin"] as const

export async function generateMetadata() {
  return { title: (await getTranslations("channels"))("restore.page") }
}

export default async function AfterRestorePage() {
  const [actor, t, locale] = await Promise.all([requireActor(), getTranslations("channels"), currentLocale()])
  if (!mayEditOffice(actor)) notFound()
  const backlog = await heldFor(actor)
  const moment = (at: Date): string => momentLabel(at, officeZone(), locale)
  if (!backlog)
    return (
      <>
        <PageHead title={t("restore.page")} />
        <Panel>
          <EmptyState title={t("restore.notHeld")} />
        </Panel>
      </>
    )
  const waiting = t("restore.waiting", { count: backlog.count })
  return (
    <>
      <PageHead title={t("restore.page")} lead={t("restore.backup", { time: moment(backlog.backupMadeAt) })} />
      <div className="flex flex-col gap-4">
        <Callout tone="amber" title={t("restore.title")}>
          <ul className="m-0 list-disc pl-5">
            <li>
              {backlog.knowsSent ? t("restore.alreadySent", { count: backlog.alreadySent }) : t("restore.sentUnknown")}
            </li>
            {backlog.sentLater > 0 ? (
              <li className="font-semibold">{t("restore.sentLater", { count: backlog.sentLater })}</li>
            ) : null}
            <li>{t("restore.erasedAgain", { count: backlog.erasedAgain })}</li>
            <li>{t("restore.checkAccess")}</li>
          </ul>
        </Callout>
        {backlog.knowsSent || backlog.affected.length > 0 ? null : (
          <Panel title={t("restore.affected.title")} padded>
            <p className="mt-0 mb-3 text-ink-2">{t("restore.askAll.why")}</p>
            <FormDialog
              label={t("restore.askAll.label")}
              tone="primary"
              lead={t("restore.askAll.effect")}
              submit={t("restore.askAll.submit")}
              action={askAllToCheckAction}
              fixed={{}}
            />
          </Panel>
        )}
        {backlog.affected.length > 0 ? (
          <Panel title={t("restore.affected.title")} padded>
            <p className="mt-0 mb-3 text-ink-2">{t("restore.affected.lead")}</p>
            <dl className="m-0 flex flex-col gap-3">
              {backlog.affected.map(({ eventId, title, names }) => (
                <div key={eventId}>
                  <dt className="font-semibold">{title || t("restore.loss.topic")}</dt>
                  <dd className="m-0">{listed(names, locale)}</dd>
                </div>
              ))}
            </dl>
          </Panel>
        ) : null}
        <div className="flex flex-wrap gap-2">
          {DECISIONS.map((decision) => (
            <FormDialog
              key={decision}
              label={t(`restore.decisions.${decision}`)}
              lead={t(`restore.effects.${decision}`)}
              submit={t("restore.resume")}
              action={resumeSendingAction}
              fixed={{ decision }}
            />
          ))}
        </div>
        <Panel title={waiting}>
          <List
            label={waiting}
            columns={COLUMNS.map((column) => t(`restore.columns.${column}`))}
            empty={t("restore.noneWaiting")}
            rows={backlog.groups.map(({ subject, channel, count, writtenAt, isOld }) => ({
              key: `${channel} ${isOld} ${subject}`,
              cells: [
                subject || "—",
                channel === "webhook" ? t("restore.webhook") : t(`kinds.${channel}`),
                count,
                moment(writtenAt),
                t(isOld ? "restore.old" : "restore.new"),
              ],
              values: [undefined, undefined, count, writtenAt.toISOString()],
            }))}
          />
        </Panel>
      </div>
    </>
  )
}
