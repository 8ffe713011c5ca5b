import { useTranslations } from "next-intl"
import { ActionForm } from "@/components/ui/action-form"
import { CheckField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import type { NamedOffer } from "@/lib/core/directory/queries/offers"
import type { MemberPlace } from "@/lib/core/directory/schema/body"
import { settleOffersAction } from "./actions"

type Props = { eventId: string; offers: readonly NamedOffer[]; small: boolean }

/** The changes of membership that the event has not settled, each with a tick. */
export function OffersPanel({ eventId, offers, small }: Props) {
  const t = useTranslations("directory.offers")
  const people = useTranslations("people")
  const placeText = ({ category, delegation, role, rank }: MemberPlace): string =>
    [people(`category.${category}`), delegation, role, rank && t("rank", { rank })].filter(Boolean).join(" ")
  const sentence = ({ kind, name, unit, bodyName: body, member, before }: NamedOffer): string => {
    const person = `${name} ${unit}`.trim()
    if (kind === "leave") return t("leave", { person, body })
    const place = placeText(member)
    return before ? t("change", { person, body, place, before: placeText(before) }) : t("join", { person, body, place })
  }
  return (
    <Panel padded title={t("title", { count: offers.length })} aside={t(small ? "smallLead" : "lead")}>
      <ActionForm
        submit={t("settle")}
        done={t("done")}
        action={settleOffersAction}
        fixed={{ eventId, shown: offers.map(({ key }) => key) }}
      >
        {offers.map((offer) => (
          <CheckField key={offer.key} name="accepted[]" value={offer.key} label={sentence(offer)} defaultChecked />
        ))}
      </ActionForm>
    </Panel>
  )
}
