import { useTranslations } from "next-intl"
import { type FormEvent, useState } from "react"
import { SelectField } from "@/components/ui/field"
import { ThumbButton } from "@/components/ui/thumb-button"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { type Offer, offersOf } from "@/lib/veterans/rules/way"
import type { StopCard, StopResult, Way } from "@/lib/veterans/schema/phone"
import type { TeamDeed } from "@/lib/veterans/schema/round"

/** The times that a thumb can pick are so many minutes apart. */
const STEP = 10

type Props = {
  card: StopCard
  way: Way
  today: string
  minute: number
  disabled: boolean
  press: (deed: TeamDeed) => void
}

/** The buttons for somebody of a check-up: their next step is the large one, and the changes follow. They fill a grid of two columns. */
export function WayButtons({ card: { personId, day, result }, way, today, minute, disabled, press }: Props) {
  const t = useTranslations("veterans")
  const [typed, setTyped] = useState<string | null>(null)
  const offers = offersOf({ way, result, day }, today, minute)
  const first = Math.ceil(minute / STEP)
  const times = Array.from({ length: DAY / STEP - first }, (_, nth) => clockText((first + nth) * STEP))
  const step = offers.find(({ word }) => word === "fetched" || word === "home")
  const button = ({ change, word, time, minutes }: Offer, isStep = false) => (
    <ThumbButton
      key={`${change} ${minutes}`}
      strong={isStep}
      className={isStep ? "col-span-2 min-h-12" : undefined}
      disabled={disabled}
      onClick={() => press({ kind: "way", personId, day, change, time })}
    >
      {t(`way.${word}`, { minutes })}
    </ThumbButton>
  )
  const mark = (next: StopResult) => () => press({ kind: "mark", personId, result: next, was: result, note: "" })
  const send = (event: FormEvent): void => {
    event.preventDefault()
    if (typed) press({ kind: "way", personId, day, change: "longer", time: typed })
    setTyped(null)
  }
  if (typed !== null)
    return (
      <form onSubmit={send} className="col-span-2 grid grid-cols-2 gap-2">
        <SelectField
          className="col-span-2"
          label={t("way.backTime")}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        >
          {times.map((time) => (
            <option key={time}>{time}</option>
          ))}
        </SelectField>
        <ThumbButton onClick={() => setTyped(null)}>{t("cancel")}</ThumbButton>
        <ThumbButton strong type="submit">
          {t("save")}
        </ThumbButton>
      </form>
    )
  const longer = offers.find(({ change }) => change === "longer")
  return (
    <>
      {step ? button(step, true) : null}
      {result === "visited" ? null : (
        <ThumbButton strong={!step} className="col-span-2 min-h-12" disabled={disabled} onClick={mark("visited")}>
          {t("states.visited", { checkUp: "true" })}
        </ThumbButton>
      )}
      {offers.filter((offer) => offer !== step).map((offer) => button(offer))}
      {longer ? (
        <ThumbButton onClick={() => setTyped(times.find((time) => time >= longer.time) ?? "")}>
          {t("way.otherTime")}
        </ThumbButton>
      ) : null}
      <ThumbButton disabled={disabled} onClick={mark(result === "" ? "notMet" : "")}>
        {t(result === "" ? "way.notToday" : "stop.takeBack")}
      </ThumbButton>
    </>
  )
}
