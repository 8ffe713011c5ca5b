import type { ReactNode } from "react"
import { allowanceOfLink, driverOfLink } from "@/lib/cars/car-accounts/queries/links"
import { warningText } from "@/lib/cars/car-accounts/templates/words"
import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import type { Locale } from "@/lib/kernel/locale"
import { yuanText } from "@/lib/kernel/money"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"

const CARD = "block rounded-lg border border-line bg-white px-4 py-3 no-underline"

/** On the page of a standing link: the way to the holder's trips as a driver, and their allowance. */
export async function ownCarCards(token: string, link: OpenedLink, locale: Locale): Promise<ReactNode> {
  const t = wordsFor(locale, "carAccounts")
  const [driver, own] = await Promise.all([driverOfLink(link), allowanceOfLink(link, clock.now())])
  return (
    <>
      {driver ? (
        <a href={`/s/${token}/driver`} className={`${CARD} font-semibold text-blue`}>
          {t("phone.title")}
        </a>
      ) : null}
      {own ? (
        <a href={`/s/${token}/allowance`} className={CARD}>
          <span className="block font-semibold text-blue">{t("allowances.title")}</span>
          <span className="text-ink-2">
            {own.allowance.balance < 0 ? "" : t("allowances.left", { yuan: yuanText(own.allowance.balance, locale) })}{" "}
            {warningText(t, own.allowance, locale)}
          </span>
        </a>
      ) : null}
    </>
  )
}
