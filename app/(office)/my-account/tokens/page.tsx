import type { Metadata } from "next"
import { getLocale, getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { maySeeAllTokens } from "@/lib/integration/tokens/policy"
import { tokensFor } from "@/lib/integration/tokens/queries"
import { hasExpired } from "@/lib/integration/tokens/rules"
import { TOKEN_AREAS } from "@/lib/integration/tokens/schema"
import { listed } from "@/lib/kernel/listed"
import { localeOf } from "@/lib/kernel/locale"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { revokeTokenAction } from "./actions"
import { NewToken } from "./new-token"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("tokens"))("title") }
}

export default async function TokensPage() {
  const [actor, t, language] = await Promise.all([requireActor(), getTranslations("tokens"), getLocale()])
  const [tokens, { zone }] = await Promise.all([tokensFor(actor), officeSettingsOf()])
  const locale = localeOf(language)
  const when = (instant: Date): string => momentLabel(instant, zone, locale)
  const seesAll = maySeeAllTokens(actor)
  const rows = tokens.map((token) => {
    const areas = TOKEN_AREAS.filter((area) => token.areas.includes(area)).map((area) => t(`area.${area}`))
    const rights = [
      t(token.writes ? "readsAndWrites" : "readsOnly"),
      ...(token.privateFields ? [t("withPrivate")] : []),
    ]
    const ended = token.user.disabledAt ? t("accountDisabled") : hasExpired(token, clock.now()) ? t("expired") : ""
    const cells = [
      <b key="name" className="font-medium">
        {token.name}
      </b>,
      ...(seesAll ? [token.user.displayName] : []),
      listed(rights, locale),
      listed(areas, locale) || t("allAreas"),
      token.usedAt ? t("usedAt", { time: when(token.usedAt) }) : t("neverUsed"),
      ended ? (
        <Badge key="ended" tone="amber" mark>
          {ended}
        </Badge>
      ) : token.expiresAt ? (
        t("validUntil", { time: when(token.expiresAt) })
      ) : (
        t("neverExpires")
      ),
      <FormDialog
        key="revoke"
        label={t("revoke")}
        about={token.name}
        size="sm"
        lead={t("revokeLead", { time: when(token.createdAt) })}
        action={revokeTokenAction}
        fixed={{ tokenId: token.id }}
        submit={t("revokeNow")}
        done={t("revoked")}
      />,
    ]
    const before = seesAll ? 4 : 3
    const times = [token.usedAt, token.expiresAt].map((at) => at?.toISOString())
    return { key: token.id, cells, values: [...Array<undefined>(before), ...times] }
  })
  const columns = [
    t("name"),
    ...(seesAll ? [t("account")] : []),
    t("rights"),
    t("areas"),
    t("lastUse"),
    t("validity"),
    { title: t("do"), actions: true },
  ]
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} actions={<NewToken />} />
      <Panel title={t(seesAll ? "ofAll" : "own")} className="mb-4">
        <List label={t("title")} columns={columns} rows={rows} empty={t("none")} />
      </Panel>
      <p className="text-ink-2">
        {t("forProgrammers")}{" "}
        <a className="underline" href="/api/v1/openapi.json">
          /api/v1/openapi.json
        </a>
      </p>
    </>
  )
}
