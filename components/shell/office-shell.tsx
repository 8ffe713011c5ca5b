import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { Link } from "@/components/ui/link"
import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import type { Membership } from "@/lib/core/events/schema"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { AreasOff } from "@/lib/core/office/schema/areas"
import { isOfficer, type UserActor } from "@/lib/kernel/actor"
import { AreaOff } from "./area-off"
import { LanguageSwitch } from "./language-switch"
import { MarksLoader } from "./marks"
import { eventMenuOf, officeMenuOf } from "./menu"
import { type NavEvent, OfficeNav } from "./office-nav"
import { EVENT_MENU, OFFICE_MENU, SHORT_MENU } from "./pages"
import { PartTabs } from "./part-tabs"
import { SearchEverywhere } from "./search-everywhere"
import { SideDrawer } from "./side-drawer"
import { SignOut } from "./sign-out"

/** The layout of the office's pages: navigation on the left (a drawer on phones), the page on the right. */
export async function OfficeShell({
  actor,
  event,
  wayBack,
  areasOff,
  children,
}: {
  actor: UserActor
  /** The event whose menu is shown in place of the office's. */
  event?: NavEvent & { id: string; membership: Membership; assembly: Assembly }
  /** Stands above the page in place of the tabs, on the pages of a small meeting. */
  wayBack?: { href: string; title: string }
  areasOff: AreasOff
  children: ReactNode
}) {
  const t = await getTranslations("shell")
  const menuOf = (off: AreasOff) =>
    event ? eventMenuOf(actor, event.id, event.membership, off, event.assembly) : officeMenuOf(actor, off)
  const pages = menuOf(areasOff)
  const menu = event ? (ASSEMBLIES[event.assembly].hasShortMenu ? SHORT_MENU : EVENT_MENU) : OFFICE_MENU
  const flat = isOfficer(actor.role)
  const named = event && { shortTitle: event.shortTitle, days: event.days, stage: event.stage }
  return (
    <div className="min-h-screen lg:flex">
      <a
        href="#main"
        className="sr-only focus:not-sr-only focus:fixed focus:top-2 focus:left-2 focus:z-50 focus:bg-white focus:p-2"
      >
        {t("skip")}
      </a>
      <MarksLoader eventId={event?.id} drawing={crypto.randomUUID()}>
        <SideDrawer
          title={event?.shortTitle ?? t("product")}
          menuLabel={t("menu")}
          closeLabel={t("close")}
          barEnd={<LanguageSwitch />}
        >
          <Link href="/today" className="mb-3 flex items-center gap-2.5 px-1 text-ink no-underline">
            <span
              aria-hidden="true"
              className="inline-flex h-7 w-7 items-center justify-center rounded-sm bg-seal font-serif text-[15px] text-white"
            >
              会
            </span>
            <span className="text-[18px]" style={{ letterSpacing: "0.1em" }}>
              {t("product")}
            </span>
          </Link>
          <SearchEverywhere eventId={event?.id ?? null} />
          <OfficeNav pages={pages} event={named} flat={flat} menu={menu} />
          <div className="mt-2 border-line border-t pt-2 text-[14px] text-ink-2">
            <Link href="/my-account" className="flex min-h-7 items-center text-ink-2 underline">
              {actor.name} · {t(`roles.${actor.role}`)}
            </Link>
            <div className="flex items-center gap-3">
              <SignOut />
              <LanguageSwitch />
            </div>
          </div>
        </SideDrawer>
        <main id="main" tabIndex={-1} className="min-w-0 flex-1 px-4 py-4 outline-none lg:px-7 lg:py-6">
          {wayBack ? (
            <Link href={wayBack.href} className="no-print mb-3 inline-flex min-h-7 items-center text-[14px] text-blue">
              {t("backTo", { title: wayBack.title })}
            </Link>
          ) : null}
          {areasOff.length > 0 ? <AreaOff shown={pages} all={menuOf([])} maySwitch={mayEditOffice(actor)} /> : null}
          <PartTabs pages={wayBack || flat ? [] : pages}>{children}</PartTabs>
        </main>
      </MarksLoader>
    </div>
  )
}
