import type { ReactElement } from "react"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { Hidden, Line, Send } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { wordsFor } from "@/lib/platform/messages"
import type { UnitMember } from "@/lib/session/unit-receipts/schema"
import type { UnitPlace } from "./parts"

type Props = { at: UnitPlace; words: OwnWords; places: readonly UnitMember[] }

/** One form for each place that the unit has yet to name. */
export function NameForms({ at, words, places }: Props): ReactElement {
  const t = wordsFor(words.locale, "placeholders")
  return (
    <>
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
