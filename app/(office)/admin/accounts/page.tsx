import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { InviteColleagues } from "@/components/core/accounts/invite-colleagues"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { EndedLinksReport } from "@/components/workflows/links/ended-links"
import { accountsFor, linkablePeople } from "@/lib/core/accounts/queries/accounts"
import { mayOpenDirectory } from "@/lib/core/directory/policy"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import { listed } from "@/lib/kernel/listed"
import { officeZone } from "@/lib/kernel/office-profile"
import { timeLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { canMailLinks } from "@/lib/workflows/account-mail/queries"
import { AccountMenu } from "./account-menu"
import { inviteByMailAction, inviteColleaguesAction } from "./actions"
import { LinksLeftBehind } from "./left-links"
import { WorkLeftBehind } from "./left-work"
import { NewAccount } from "./new-account"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("accounts"))("page.title") }
}

export default async function AccountsPage() {
  const [actor, t] = await Promise.all([requireActor(), getTranslations("accounts")])
  const accounts = (await accountsFor(actor)) ?? notFound()
  const people = mayOpenDirectory(actor) ? "/directory/find" : await linkablePeople(actor)
  const [roles, locale] = await Promise.all([getTranslations("shell.roles"), getLocale()])
  const canMail = await canMailLinks()
  const rows = accounts.map((account) => {
    const lockedUntil = account.lockedUntil ? timeLabel(new Date(account.lockedUntil), officeZone(), locale) : null
    return {
      key: account.id,
      cells: [
        account.displayName,
        <span key="names">
          {account.loginName}
          {account.email ? <span className="block break-all text-[13px] text-ink-2">{account.email}</span> : null}
        </span>,
        roles(account.role),
        <span key="state" className="inline-flex flex-wrap gap-1">
          {account.disabled ? <Badge>{t("state.disabled")}</Badge> : null}
          {lockedUntil ? (
            <Badge tone="seal" mark>
              {t("state.locked", { until: lockedUntil })}
            </Badge>
          ) : null}
          {account.mustChangePassword ? (
            <Badge tone="amber" mark>
              {t(account.isInvited ? "state.invited" : "state.first")}
            </Badge>
          ) : null}
          {!account.disabled && !lockedUntil && !account.mustChangePassword ? (
            <Badge tone="pine" mark>
              {t("state.active")}
            </Badge>
          ) : null}
        </span>,
        account.person ? [account.person.name, account.person.unit].filter(Boolean).join(" · ") : "—",
        listed(
          account.events.map(({ title }) => title),
          locale,
        ) || "—",
        <AccountMenu
          key="menu"
          account={account}
          lockedUntil={lockedUntil}
          people={people}
          canMail={canMail}
          isMe={account.id === actor.id}
        />,
      ],
    }
  })
  const columns = [
    { title: t("displayName"), className: "font-medium" },
    t("loginName"),
    { title: t("role"), className: "whitespace-nowrap" },
    t("page.state"),
    { title: t("page.person"), className: "hidden lg:table-cell" },
    { title: t("page.events"), className: "hidden lg:table-cell" },
    { title: t("page.do"), actions: true, className: "ml-auto text-right" },
  ]
  return (
    <>
      <PageHead
        title={t("page.title")}
        lead={t("page.lead", { assembly: usualEventType() })}
        actions={
          <>
            <InviteColleagues action={inviteColleaguesAction} mail={inviteByMailAction} from={people} />
            <NewAccount people={people} canMail={canMail} />
          </>
        }
      />
      <EndedLinksReport>
        <LinksLeftBehind actor={actor} />
        <WorkLeftBehind actor={actor} />
        <Panel>
          <List label={t("page.title")} columns={columns} rows={rows} />
        </Panel>
      </EndedLinksReport>
    </>
  )
}
