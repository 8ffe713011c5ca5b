import type { ReactNode } from "react"
import type { RefusedForm } from "@/app/_link/answer-form"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { Choice, Fold, Hidden, Line, marksOf, Send, Tick } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { FIELDS } from "@/lib/core/people/schema/fields"
import { listed, withRemark } from "@/lib/kernel/listed"
import { wordsFor } from "@/lib/platform/messages"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { linkOptions } from "@/lib/workflows/placeholders/rules/link-options"
import { LONGEST } from "@/lib/workflows/placeholders/schema/changes"
import type { LinkPlace } from "@/lib/workflows/placeholders/schema/link-place"
import {
  dishField,
  LONGEST_NAMING,
  type PlaceAnswer,
  placeField,
} from "@/lib/workflows/placeholders/schema/unit-answer"
import type { UnitPlace } from "./parts"

type PlaceProps = { words: OwnWords; place: LinkPlace; refused?: RefusedForm }

/** Who holds a place, with their approved substitute. */
function wordHolder({ name, absence }: LinkPlace, { locale }: OwnWords): string {
  if (absence?.standing !== "substituted") return name
  return wordsFor(locale, "placeholders")("represented", { name, substitutes: absence.substituteName })
}

function PlaceState({ words, place }: PlaceProps): ReactNode {
  const t = wordsFor(words.locale, "placeholders")
  const { name, post, inPlaceOf, absence, seat } = place
  const standing = absence?.standing
  const holder = `${wordHolder(place, words)} ${post}`.trim()
  const isAsked = standing === "asksLeave" || standing === "onLeave" || standing === "asksSubstitute"
  const state = isAsked ? t(`link.${standing}`) : absence?.refusal && t("link.refused", { note: absence.refusal })
  const sitter = standing === "substituted" ? absence?.substituteName : name
  const seatLine = seat && sitter && t("seatOf", { name: sitter, seat: seatWords(seat.at, words.changes) })
  return (
    <>
      {holder ? (
        <p className="mt-0 mb-2 font-semibold">
          {withRemark(holder, inPlaceOf && t("link.inPlaceOf", { name: inPlaceOf }), words.locale)}
        </p>
      ) : null}
      {state ? <p className="mt-0 mb-2 font-semibold text-seal">{state}</p> : null}
      {seatLine ? <p className="mt-0 mb-2">{[seatLine, seat.meeting].filter(Boolean).join(" · ")}</p> : null}
    </>
  )
}

/** A box that is left as it is changes nothing, so an old page cannot undo the holder's own choice. */
function MealFields({ words, place: { id, meal }, refused }: PlaceProps): ReactNode {
  if (!meal) return null
  const t = wordsFor(words.locale, "placeholders")
  const field = (name: string) => ({ ...marksOf(refused, name), value: refused?.typed[name] ?? "" })
  return (
    <>
      {meal.courses.map(({ id: questionId, label, dishes, chosen }) => (
        <Choice key={questionId} {...field(dishField(id, questionId))} label={label} optional>
          <option value="">{chosen ? t("link.dishKept", { dish: chosen }) : t("link.noDish")}</option>
          {dishes.map((dish) => (
            <option key={dish.id} value={dish.id}>
              {dish.label}
            </option>
          ))}
        </Choice>
      ))}
      <Line
        {...field(placeField("diet", id))}
        label={t("link.diet")}
        hint={meal.hasDiet ? t("link.dietKept") : undefined}
        max={FIELDS.diet.limit}
      />
    </>
  )
}

/** An unnamed place shows its box for the name. All else is folded away until something is typed there. */
function PlaceFields({ words, place, refused }: PlaceProps): ReactNode {
  const t = wordsFor(words.locale, "placeholders")
  const { id, name } = place
  const { mayName, mayAskLeave, mayWithdraw, standsInFor } = linkOptions(place)
  const typed = (field: keyof PlaceAnswer): string => refused?.typed[placeField(field, id)] ?? ""
  const box = (field: keyof PlaceAnswer) => ({ ...marksOf(refused, placeField(field, id)), value: typed(field) })
  const tick = (field: keyof PlaceAnswer) => ({ name: placeField(field, id), isTicked: typed(field) !== "" })
  const label = t(name ? "link.newName" : "link.name")
  const nameBox = <Line {...box("text")} label={label} placeholder={t("link.example")} max={LONGEST_NAMING} />
  const isOpen = [name && typed("text"), typed("substitute"), typed("reason"), typed("leave")].some(Boolean)
  return (
    <>
      <Hidden values={{ [placeField("was", id)]: name }} />
      {mayWithdraw ? <Tick {...tick("withdraw")}>{t("link.withdraw")}</Tick> : null}
      {mayName && !name ? nameBox : null}
      <MealFields {...{ words, place, refused }} />
      {mayName && (standsInFor || mayAskLeave) ? (
        <Fold title={t(name ? "link.change" : standsInFor ? "link.cannotCome" : "link.apologies")} open={isOpen}>
          {name ? nameBox : null}
          {standsInFor ? (
            <>
              <Tick {...tick("substitute")}>{t("link.substitute", { name: standsInFor })}</Tick>
              <Line {...box("reason")} label={t("link.reason")} max={LONGEST.reason} />
            </>
          ) : null}
          {mayAskLeave ? (
            <Line {...box("leave")} label={t("link.leave")} hint={t("link.leaveHint")} max={LONGEST.reason} />
          ) : null}
        </Fold>
      ) : null}
    </>
  )
}

type Props = { at: UnitPlace; words: OwnWords; places: readonly LinkPlace[]; isClosed: boolean; refused?: RefusedForm }

/** All the places of a unit in one form with one button. `isClosed`: they can only be read. */
export function PlacesForm({ at, words, places, isClosed, refused }: Props): ReactNode {
  if (places.length === 0) return null
  const t = wordsFor(words.locale, "placeholders")
  const names = places.filter(({ name }) => name !== "").map((place) => wordHolder(place, words))
  const given = names.length > 0 ? <p className="m-0">{t("given", { names: listed(names, words.locale) })}</p> : null
  const waiting = places.filter((place) => place.name === "" && linkOptions(place).mayAskLeave).length
  const hasSeveralUnits = new Set(places.map(({ unit }) => unit)).size > 1
  const fieldsets = places.map((place, index) => (
    <fieldset key={place.id} className="m-0 min-w-0 rounded-lg border border-line p-3">
      <legend className="px-1 font-semibold">
        {t("link.place", {
          several: String(places.length > 1),
          number: index + 1,
          post: `${hasSeveralUnits ? place.unit : ""} ${place.askedFor}`.trim() || "none",
        })}
      </legend>
      <PlaceState words={words} place={place} />
      {isClosed ? null : <PlaceFields {...{ words, place, refused }} />}
    </fieldset>
  ))
  if (isClosed) return fieldsets
  const progress = waiting > 0 ? t("link.open", { count: waiting }) : names.length === places.length ? t("thanks") : ""
  return (
    <>
      {given}
      <LinkForm name="unit-places" action={`${at.forms}unit-places`} className="flex flex-col gap-3">
        {progress ? <p className="m-0 font-semibold">{progress}</p> : null}
        <p className="m-0 text-[0.9em] text-ink-2">{t("link.lead")}</p>
        {fieldsets}
        <Send>{t("link.send")}</Send>
      </LinkForm>
    </>
  )
}
