import type { ReactElement } from "react"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { Hidden, Line, Send } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { listed } from "@/lib/kernel/listed"
import { wordsFor } from "@/lib/platform/messages"
import type { UnitMember } from "@/lib/session/unit-receipts/schema"
import type { UnitPlace } from "./parts"

type Props = { at: UnitPlace; words: OwnWords; places: readonly UnitMember[]; givenNames: string[] }

/** One form for each place that the unit has yet to name. */
export function NameForms({ at, words, places, givenNames }: Props): ReactElement {
  const t = wordsFor(words.locale, "placeholders")
  return (
    <>
      {givenNames.length > 0 ? (
        <p className="m-0 font-semibold">{t("given", { names: listed(givenNames, words.locale) })}</p>
      ) : null}
      {places.map(({ id, name, post }) => (
        <LinkForm key={id} name={`give-name ${id}`} action={`${at.forms}give-name`}>
          <Hidden values={{ participationId: id }} />
          <Line
            name="text"
            label={t("nameFor", { unit: `${name} ${post}`.trim() })}
            placeholder={t("example")}
            value=""
            max={200}
          />
          <Send>{t("send")}</Send>
        </LinkForm>
      ))}
    </>
  )
}
