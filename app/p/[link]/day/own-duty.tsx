import type { OwnWords } from "@/components/session/itinerary/own-words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { FactList } from "@/components/ui/fact-list"
import { namedOptions } from "@/components/ui/field-group"
import { Choice, Fold, Line, Send } from "@/components/ui/link-fields"
import type { DutyPageData } from "@/lib/day/duty/queries"
import { isAhead, openSwaps, swapChoices } from "@/lib/day/duty/rules/fit"
import { dutyNow, handOverRows, handOverSeen } from "@/lib/day/duty/rules/on-duty"
import { shiftTime } from "@/lib/day/duty/rules/slots"
import type { Shift } from "@/lib/day/duty/schema"
import { DUTY_ROLES } from "@/lib/day/duty/schema"
import { wordsFor } from "@/lib/platform/messages"

/** Swaps are offered for so many of the next shifts. */
const SWAPPABLE = 8

/** Somebody's shifts: taking over, the note for the next, and swaps. */
export function OwnDuty({ pageData, link, words }: { pageData: DutyPageData; link: string; words: OwnWords }) {
  const { facts, now, me, nameOf, event, incidents } = pageData
  const t = wordsFor(words.locale, "duty")
  const named = (shift: Shift): string => `${nameOf(shift.holderId)} ${shiftTime(shift, event.zone, words.locale)}`
  const own = facts.shifts.filter(
    (shift) => shift.holderId === me && (isAhead(shift, now) || dutyNow(facts.shifts, shift.role, now).held === shift),
  )
  return (
    <>
      <FactList
        rows={DUTY_ROLES.map((role) => [
          t(`roles.${role}`),
          nameOf(dutyNow(facts.shifts, role, now).held?.holderId) || t("nobodyNow"),
        ])}
      />
      {openSwaps(facts, now)
        .filter(({ shift, other }) => shift.holderId === me || other.holderId === me)
        .map(({ shift, other }) => (
          <PostForm
            key={shift.id}
            link={link}
            name="answer-swap"
            fields={{ shiftId: shift.id, otherId: other.id }}
            className="rounded-md border border-amber bg-amber-soft p-3"
          >
            <Choice name="answer" label={`${t("swaps")} ${named(shift)} ⇄ ${named(other)}`}>
              {other.holderId === me ? <option value="yes">{t("agree")}</option> : null}
              <option value="no">{t(other.holderId === me ? "decline" : "withdraw")}</option>
            </Choice>
            <Send>{t("answer")}</Send>
          </PostForm>
        ))}
      {own.map((shift, at) => {
        const { held, due } = dutyNow(facts.shifts, shift.role, now)
        const choices = at < SWAPPABLE ? swapChoices(facts, shift, now) : []
        const fields = { shiftId: shift.id }
        return (
          <div key={shift.id} className="flex flex-col gap-2 border-line-2 border-t pt-2">
            <h3 className="m-0 font-semibold text-[1em]">{shiftTime(shift, event.zone, words.locale)}</h3>
            {due.includes(shift) ? (
              <PostForm
                link={link}
                name="take-over"
                fields={{ ...fields, seen: handOverSeen(held, incidents) }}
                className="flex flex-col gap-2"
              >
                <FactList rows={handOverRows(held, incidents, t)} />
                <Send>{t("takeOver")}</Send>
              </PostForm>
            ) : null}
            {held === shift ? (
              <PostForm link={link} name="shift-note" fields={fields}>
                <Line name="note" label={t("note")} value={shift.note} required max={2000} />
                <Send>{t("save")}</Send>
              </PostForm>
            ) : null}
            {choices.length > 0 ? (
              <Fold title={t("askSwap")}>
                <PostForm link={link} name="ask-swap" fields={fields}>
                  <Choice name="otherId" label={t("swapWith")}>
                    {namedOptions(choices.map((choice) => ({ id: choice.id, name: named(choice) })))}
                  </Choice>
                  <Send>{t("sendSwap")}</Send>
                </PostForm>
              </Fold>
            ) : null}
          </div>
        )
      })}
    </>
  )
}
