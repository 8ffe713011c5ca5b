import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { ThumbButton } from "@/components/ui/thumb-button"
import { LANGUAGES, LOCALES } from "@/lib/kernel/locale"
import { officeZone } from "@/lib/kernel/office-profile"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Offline } from "./use-offline"

type Props<View, Deed> = {
  offline: Offline<View, Deed>
  title: ReactNode
  lead?: ReactNode
  zone?: string
  /** Names an entry that was refused, so that it can be entered again or reported. */
  describe: (deed: Deed) => string
  children: ReactNode
}

/** Whether there is a network, how many entries are unsent, and which were refused. */
function QueueStatus<View, Deed>({
  offline,
  zone = officeZone(),
  describe,
}: Pick<Props<View, Deed>, "offline" | "zone" | "describe">) {
  const t = useTranslations("offline")
  const locale = useLocale()
  const reasonOf = useRefusalWords()
  const { online, pending, refused, storageFailed, gone, view, heardAt } = offline
  const timeOf = (at: number): string => dayAndTime(new Date(at), zone, locale)
  return (
    <>
      <div role="status" className="empty:hidden">
        {online && !(gone && pending.length > 0) ? null : (
          <p className="m-0 rounded-lg border border-line bg-paper-2 px-3 py-2 text-[14px] text-ink-2">
            {t("status", { online: String(online), waiting: pending.length })}
            {view ? <span className="block">{t("heardAt", { time: timeOf(heardAt) })}</span> : null}
            {navigator.serviceWorker ? null : <span className="block">{t("stayOpen")}</span>}
          </p>
        )}
      </div>
      {gone ? (
        <Callout tone="seal" title={t("gone")}>
          {t("goneBody")}
        </Callout>
      ) : null}
      {storageFailed ? (
        <Callout tone="seal" title={t("storageFailed")}>
          {t("storageFailedBody")}
        </Callout>
      ) : null}
      {refused.map(({ nonce, at, deed, refusal }) => (
        <Callout
          key={nonce}
          tone="seal"
          title={t("refused", { entry: describe(deed), time: timeOf(at) })}
          action={<ThumbButton onClick={() => offline.dismiss(nonce)}>{t("understood")}</ThumbButton>}
        >
          {reasonOf(refusal)}
        </Callout>
      ))}
      {view || gone ? null : <p className="text-center text-ink-2">{t(online ? "loading" : "neverHeard")}</p>}
    </>
  )
}

function inLanguage(locale: string): string {
  const search = new URLSearchParams(location.search)
  search.set("lang", locale)
  return `?${search}`
}

/** The column of a phone's page: its heading, the state of its queue, its content and the other languages. */
export function OfflineFrame<View, Deed>({ title, lead, children, ...status }: Props<View, Deed>) {
  const locale = useLocale()
  const t = useTranslations("offline")
  const home = /^\/[ps]\/[^/]+/.exec(location.pathname)?.[0]
  return (
    <main className="mx-auto flex min-h-screen w-full max-w-lg flex-col gap-3 px-4 py-4">
      <header>
        {home ? (
          <a href={home} className="inline-flex min-h-9 items-center text-blue">
            ← {t("home")}
          </a>
        ) : null}
        <h1 className="m-0 font-bold font-serif text-[22px] leading-snug">{title}</h1>
        {lead ? <p className="m-0 text-[14px] text-ink-2">{lead}</p> : null}
      </header>
      <QueueStatus {...status} />
      {children}
      {LOCALES.filter((other) => other !== locale && status.offline.online).map((other) => (
        <a
          key={other}
          href={inLanguage(other)}
          lang={other}
          className="self-center py-1 text-[14px] text-ink-2 underline"
        >
          {LANGUAGES[other].name}
        </a>
      ))}
    </main>
  )
}
