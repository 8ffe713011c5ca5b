import { notFound } from "next/navigation"
import { FormDialog } from "@/components/ui/action-form"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { idInput } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { webhookLog, webhooksFor } from "@/lib/core/webhooks/queries"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { DemoNote } from "../demo-note"
import { registerWebhookAction } from "./actions"
import { LogTable } from "./log-table"
import { WebhookFields } from "./webhook-fields"
import { WebhookPanel } from "./webhook-panel"

export async function generateMetadata() {
  return { title: wordsFor(await currentLocale(), "webhooks")("title") }
}

/** So many of its newest messages stand under each address, until its whole log is asked for. */
const NEWEST = 5
const LINK = "inline-flex min-h-7 items-center text-blue"

type Search = { log?: string; before?: string; unsent?: string }

export default async function WebhooksPage({ searchParams }: { searchParams: Promise<Search> }) {
  const actor = await requireActor()
  const all = (await webhooksFor(actor)) ?? notFound()
  const [search, locale, { zone }] = await Promise.all([searchParams, currentLocale(), officeSettingsOf()])
  const t = wordsFor(locale, "webhooks")
  const opened = all.find(({ id }) => id === search.log)
  const filter = opened && { before: idInput.safeParse(search.before).data, unsent: search.unsent === "yes" }
  const hooks = await Promise.all(
    (opened ? [opened] : all).map(async (hook) => ({
      hook,
      log: (await webhookLog(actor, { ...filter, webhookId: hook.id })) ?? notFound(),
    })),
  )
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("lead")}
        actions={
          <FormDialog wide tone="primary" label={t("add")} submit={t("save")} action={registerWebhookAction} fixed={{}}>
            <DemoNote />
            <WebhookFields t={t} />
          </FormDialog>
        }
      />
      <DemoNote />
      {all.some(({ waiting, disabledAt }) => waiting > 0 && !disabledAt) ? <KeepFresh seconds={4} /> : null}
      <div className="flex flex-col gap-4">
        {all.length === 0 ? (
          <Panel>
            <EmptyState title={t("none")}>{t("noneBody")}</EmptyState>
          </Panel>
        ) : null}
        {hooks.map(({ hook, log: { rows, older } }) => {
          const whole = `/admin/webhooks?log=${hook.id}`
          const links = [
            { href: "/admin/webhooks", text: t("log.back"), shown: opened },
            {
              href: whole,
              text: t("log.whole"),
              shown: filter ? filter.before || filter.unsent : rows.length > NEWEST,
            },
            {
              href: `${whole}&unsent=yes`,
              text: t("log.unsent"),
              shown: !filter?.unsent && hook.waiting + hook.failed > 0,
            },
            {
              href: `${whole}&unsent=${filter?.unsent ? "yes" : "no"}&before=${older}`,
              text: t("log.older"),
              shown: opened && older,
            },
          ].filter(({ shown }) => shown)
          return (
            <WebhookPanel key={hook.id} t={t} locale={locale} hook={hook}>
              <LogTable
                t={t}
                hook={hook}
                rows={opened ? rows : rows.slice(0, NEWEST)}
                moment={(at) => momentLabel(at, zone, locale)}
              />
              {links.length > 0 ? (
                <p className="m-0 flex flex-wrap gap-x-6 border-line border-t px-4 py-2">
                  {links.map(({ href, text }) => (
                    <Link key={href} href={href} className={LINK}>
                      {text}
                    </Link>
                  ))}
                </p>
              ) : null}
            </WebhookPanel>
          )
        })}
      </div>
    </>
  )
}
