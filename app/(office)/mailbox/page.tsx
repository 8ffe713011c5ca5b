import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { MailFrame } from "@/components/workflows/mailings/mail-frame"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { officeZone } from "@/lib/kernel/office-profile"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { mailboxFor } from "@/lib/workflows/mailings/queries/mailbox"

type Props = { searchParams: Promise<Record<string, string | string[] | undefined>> }

export async function generateMetadata() {
  return { title: (await getTranslations("mailings.mailbox"))("title") }
}

export default async function MailboxPage({ searchParams }: Props) {
  const [actor, asked, t, locale] = await Promise.all([
    requireActor(),
    searchParams,
    getTranslations("mailings"),
    currentLocale(),
  ])
  const { page } = directoryView.parse({ page: asked.page })
  const search = String(asked.search ?? "")
  const { mails, paging, opened } =
    (await mailboxFor(actor, { search, page, mail: String(asked.mail ?? "") })) ?? notFound()
  return (
    <>
      <PageHead title={t("mailbox.title")} lead={t("mailbox.lead")} />
      <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-2">
        <Panel>
          <List
            paged={{ found: paging.total, page: paging.page, pages: paging.pages, queryName: "search" }}
            label={t("mailbox.list")}
            hint={t("mailbox.search")}
            empty={t("mailbox.none")}
            columns={[t("frame.to"), t("frame.subject"), t("mailbox.received")]}
            rows={mails.map(({ id, name, to, subject, sentAt }) => ({
              key: id,
              className: id === opened?.id ? "bg-paper-2" : undefined,
              cells: [
                name || to,
                <Link
                  key="subject"
                  className="text-blue"
                  href={`?${new URLSearchParams({ search, page: String(paging.page), mail: id })}#mail`}
                  aria-current={id === opened?.id}
                >
                  {subject}
                </Link>,
                dayAndTime(sentAt, officeZone(), locale),
              ],
            }))}
          />
        </Panel>
        <div id="mail" className="min-w-0 scroll-mt-40">
          {opened ? <MailFrame mail={opened.mail} /> : null}
        </div>
      </div>
      <KeepFresh seconds={5} />
    </>
  )
}
