import type { Metadata } from "next"
import { redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { Scroller } from "@/components/ui/scroller"
import { type OwnSession, ownSessions, recoveryCodesLeft } from "@/lib/core/accounts/queries/sessions"
import { DEFAULT_ZONE, stampOf } from "@/lib/kernel/zoned"
import { requireActor, signedInUser } from "@/lib/platform/auth"
import { EndOthers, EndSession } from "./end-session"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("accounts"))("mine.title") }
}

export default async function MyAccountPage() {
  const [actor, user, t] = await Promise.all([requireActor(), signedInUser(), getTranslations("accounts")])
  if (!user) redirect("/sign-in")
  const sessions = await ownSessions(actor)
  return (
    <>
      <PageHead
        title={t("mine.title")}
        lead={`${user.name} · ${user.loginName}`}
        actions={<LinkButton href="/change-password">{t("changePassword.title")}</LinkButton>}
      />
      <Panel
        title={t("secondFactor.panel")}
        className="mb-4"
        padded
        actions={
          <LinkButton size="sm" href="/second-factor">
            {t(user.hasSecondFactor ? "secondFactor.off" : "secondFactor.setUp")}
          </LinkButton>
        }
      >
        {user.hasSecondFactor
          ? t("secondFactor.isOn", { count: await recoveryCodesLeft(actor) })
          : t("secondFactor.isOff")}
      </Panel>
      <Panel title={t("mine.devices")} actions={sessions.length > 1 ? <EndOthers /> : null}>
        <Scroller label={t("mine.devices")}>
          <table className="phone-rows sheet-table">
            <thead>
              <tr>
                <th scope="col">{t("mine.device")}</th>
                <th scope="col">{t("mine.address")}</th>
                <th scope="col">{t("mine.seen")}</th>
                <th scope="col" className="hidden sm:table-cell">
                  {t("mine.started")}
                </th>
                <th scope="col">
                  <span className="sr-only">{t("page.do")}</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {sessions.map((session) => (
                <SessionLine key={session.id} session={session} isThis={session.id === user.sessionId} />
              ))}
            </tbody>
          </table>
        </Scroller>
      </Panel>
    </>
  )
}

async function SessionLine({ session, isThis }: { session: OwnSession; isThis: boolean }) {
  const t = await getTranslations("accounts.mine")
  const device = session.device || t("unknownDevice")
  return (
    <tr>
      <td className="font-medium">{device}</td>
      <td className="tabular-nums">{session.address ?? "—"}</td>
      <td className="whitespace-nowrap tabular-nums">{stampOf(session.seenAt, DEFAULT_ZONE)}</td>
      <td className="hidden whitespace-nowrap tabular-nums sm:table-cell">
        {stampOf(session.startedAt, DEFAULT_ZONE)}
      </td>
      <td className="ml-auto text-right">
        {isThis ? (
          <Badge tone="pine" mark>
            {t("thisDevice")}
          </Badge>
        ) : (
          <EndSession sessionId={session.id} device={device} />
        )}
      </td>
    </tr>
  )
}
