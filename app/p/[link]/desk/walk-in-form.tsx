import type { ReactNode } from "react"
import type { z } from "zod"
import type { RefusedForm, Typed } from "@/app/_link/answer-form"
import { Choice, Fold, Line, marksOf, Send } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { NAME_LIMIT, TEXT_LIMIT } from "@/lib/core/people/schema/fields"
import { helperWalkInInput, type WalkInOffer } from "@/lib/day/attendance/schema/desk"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { readInput } from "@/lib/platform/input"
import { wordsFor } from "@/lib/platform/messages"

const ANSWER = "answers."

export function readWalkIn(typed: Typed): Outcome<z.output<typeof helperWalkInInput>> {
  const answers = Object.entries(typed)
    .filter(([name, value]) => name.startsWith(ANSWER) && value !== "")
    .map(([name, value]) => [name.slice(ANSWER.length), [value]])
  return readInput(helperWalkInInput, { ...typed, answers: Object.fromEntries(answers) })
}

type Props = { offer: WalkInOffer; action: string; locale: Locale; refused?: RefusedForm }

export function WalkInForm({ offer: { choices, reachedLimit }, action, locale, refused }: Props): ReactNode {
  const t = wordsFor(locale, "attendance")
  if (reachedLimit !== null) return <p className="m-0">{t("desk.link.full", { places: reachedLimit })}</p>
  const field = (name: string) => ({ ...marksOf(refused, name), value: refused?.typed[name] })
  return (
    <Fold title={t("desk.walkIn.open")} open={refused !== undefined}>
      <LinkForm name="walk-in" action={action}>
        <Line {...field("name")} label={t("desk.walkIn.name")} max={NAME_LIMIT} required />
        <Line {...field("unit")} label={t("desk.walkIn.unit")} max={TEXT_LIMIT} />
        <Line {...field("email")} label={t("desk.walkIn.email")} max={TEXT_LIMIT} type="email" />
        {choices.map(({ id, label, options }) => (
          <Choice key={id} {...field(ANSWER + id)} label={label} optional>
            <option value="">{t("desk.walkIn.noChoice")}</option>
            {options.map((option) => (
              <option key={option.id} value={option.id}>
                {[option.label, option.note].filter(Boolean).join(" · ")}
              </option>
            ))}
          </Choice>
        ))}
        <Send>{t("desk.walkIn.send")}</Send>
      </LinkForm>
    </Fold>
  )
}
