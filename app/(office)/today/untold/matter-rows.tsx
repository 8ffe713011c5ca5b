import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { LinkButton } from "@/components/ui/button"
import { listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { namerOf } from "@/lib/workflows/by-hand/rules/lines"
import { staffText } from "@/lib/workflows/by-hand/rules/staff-text"
import { groupText, isFirstNotice } from "@/lib/workflows/by-hand/rules/texts"
import type { Matter } from "@/lib/workflows/by-hand/schema"
import { ParagraphDiffers } from "./paragraph-differs"
import { GroupButtons, MatterHead, matterKey, peopleAddressOf, ROW, StaffButtons, titleOf } from "./parts"

const NAMED = 8

/** Each round with the names of those who do not know yet, and the presses that tell a whole group. */
export async function MatterRows({ matters }: { matters: readonly Matter[] }): Promise<ReactNode> {
  const [t, locale] = await Promise.all([getTranslations("byHand"), currentLocale()])
  return (
    <ul className="m-0 list-none p-0">
      {matters.map((matter) => {
        const { open, round } = matter
        const shared = groupText(matter, wordsFor(officeLocale(), "byHand"))
        const names = listed(open.slice(0, NAMED).map(namerOf(matter)), locale)
        const staff = staffText(matter, wordsFor(officeLocale(), "byHand"))
        const ofStaff = staff && staff.parts.length > 1 ? staff.parts.filter(({ isWhole }) => isWhole) : []
        const left = open.length - (shared?.covers.length ?? 0) - ofStaff.length
        const label = t(open.length > 0 ? "oneByOne" : "seeRecord")
        return (
          <li key={matterKey(matter)} className={`${ROW} flex flex-wrap items-center gap-x-3 gap-y-2`}>
            <MatterHead matter={matter}>
              {names ? <span className="block">{t("names", { names, more: String(open.length > NAMED) })}</span> : null}
              {left > 0 && open.length > 1 ? (
                <span className="block">
                  {shared || ofStaff.length > 0 ? t("beyondGroup", { count: left }) : t("notForGroup")}
                </span>
              ) : null}
            </MatterHead>
            <div className="flex flex-wrap gap-2">
              {shared ? <GroupButtons matter={matter} shared={shared} /> : null}
              <StaffButtons matter={matter} staff={staff} />
              <LinkButton href={peopleAddressOf(round)} aria-label={`${label} · ${titleOf(matter)}`}>
                {label}
              </LinkButton>
            </div>
            {shared && isFirstNotice(matter) ? <ParagraphDiffers eventId={matter.eventId} /> : null}
          </li>
        )
      })}
    </ul>
  )
}
