import { headers } from "next/headers"
import type { ReactNode } from "react"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { LINK } from "./parts"

/** Links to subscribe to, and to download, the calendar at `path`. WeChat's browser can do neither, and gets a hint. */
export async function calendarLinks(path: string, { t }: OwnWords): Promise<ReactNode> {
  if ((await headers()).get("user-agent")?.includes("MicroMessenger"))
    return <p className="no-print m-0 text-[0.9em] text-ink-2">{t("calendarInWeChat")}</p>
  const origin = await loadLinkAddress()
  return (
    <p className="no-print m-0 flex flex-wrap">
      {origin ? (
        <a href={origin.replace(/^https?/, "webcal") + path} className={LINK}>
          {t("subscribe")}
        </a>
      ) : null}
      <a href={path} className={LINK}>
        {t("calendar")}
      </a>
    </p>
  )
}
