"use client"

import { useTranslations } from "next-intl"
import { createContext, type ReactNode, useContext, useState } from "react"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { useAction } from "@/components/ui/use-action"
import type { ChangeSignUp } from "@/lib/core/guest-list/schema"
import type { Outcome } from "@/lib/kernel/outcome"
import {
  type PersonFix as Fix,
  openChoices,
  personFixes,
  successorsFor,
} from "@/lib/schedule/conflicts/rules/person-fixes"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import type { OptionInput, SignUpChoice, TakeOff } from "@/lib/schedule/conflicts/schema/person-fix"

type Actions = {
  takeOff: (input: TakeOff) => Promise<Outcome<unknown>>
  changeSignUp: (input: ChangeSignUp) => Promise<Outcome<unknown>>
  choices: (input: OptionInput) => Promise<Outcome<SignUpChoice[]>>
}
type Named = { id: string; name: string }

const ActionsContext = createContext<Actions | null>(null)

/** Gives every `PersonFix` below it the server's actions. */
export function PersonFixActions({ children, ...actions }: Actions & { children: ReactNode }): ReactNode {
  return <ActionsContext value={actions}>{children}</ActionsContext>
}

function Choice({
  label,
  options,
  busy,
  onChoose,
}: {
  label: string
  options: readonly Named[]
  busy: boolean
  onChoose: (id: string) => void
}): ReactNode {
  const t = useTranslations("conflicts.personFix")
  const [chosen, setChosen] = useState("")
  if (options.length === 0) return <p className="m-0 w-full text-ink-2">{t("noChoice")}</p>
  return (
    <div className="flex w-full items-end gap-2">
      <SelectField
        label={label}
        className="min-w-0 flex-1"
        value={chosen}
        onChange={(event) => setChosen(event.target.value)}
      >
        <option value="" />
        {namedOptions(options)}
      </SelectField>
      <Button size="sm" disabled={busy || chosen === ""} onClick={() => onChoose(chosen)}>
        {t("save")}
      </Button>
    </div>
  )
}

function FixLine({ fix, prepared, actions }: { fix: Fix; prepared: Prepared; actions: Actions }): ReactNode {
  const t = useTranslations("conflicts.personFix")
  const { person, meeting } = fix
  const names = { name: person.name, title: meeting.title }
  const who = { eventId: meeting.eventId, participationId: person.id }
  const [options, setOptions] = useState<readonly Named[] | null>(null)
  const takeOff = useAction(actions.takeOff, { done: t("done", names) })
  const signUp = useAction(actions.changeSignUp, { done: t("done", names) })
  const choices = useAction(actions.choices, {
    previews: true,
    onDone: (all) => setOptions(openChoices(fix, all, prepared).map(({ id, label }) => ({ id, name: label }))),
  })
  const busy = takeOff.busy || signUp.busy || choices.busy
  const apply = (otherId: string | null): void =>
    void (fix.kind === "signUp"
      ? signUp.run({ ...who, optionId: fix.optionId, newOptionId: otherId })
      : takeOff.run({ ...who, meetingId: meeting.id, revision: meeting.revision, successorId: otherId }))
  const toggle = (): void => {
    if (options) setOptions(null)
    else if (fix.kind === "signUp") void choices.run({ eventId: who.eventId, optionId: fix.optionId })
    else
      setOptions(
        successorsFor(fix, prepared).map(({ id, name, unit }) => ({
          id,
          name: [name, unit].filter(Boolean).join(" · "),
        })),
      )
  }
  const link = "min-h-7 border-0 bg-transparent p-0 text-left text-blue underline"
  return (
    <li className="flex flex-wrap items-center gap-x-3">
      {fix.kind === "replace" ? null : (
        <button type="button" className={link} disabled={busy} onClick={() => apply(null)}>
          {t(fix.kind, names)}
        </button>
      )}
      {fix.kind === "takeOff" ? null : (
        <button type="button" className={link} disabled={busy} aria-expanded={options !== null} onClick={toggle}>
          {t(fix.kind === "replace" ? "replace" : "change", names)}
        </button>
      )}
      {options ? (
        <Choice
          label={t(fix.kind === "replace" ? "successor" : "instead")}
          options={options}
          busy={busy}
          onChoose={apply}
        />
      ) : null}
    </li>
  )
}

/** The ways to solve one person's clash without moving a session. Renders nothing for any other finding. */
export function PersonFix({ finding, prepared }: { finding: Finding; prepared: Prepared }): ReactNode {
  const actions = useContext(ActionsContext)
  const fixes = personFixes(finding, prepared)
  if (!actions || fixes.length === 0) return null
  return (
    <ul className="m-0 list-none p-0 text-sm" data-person-fix>
      {fixes.map((fix) => (
        <FixLine key={`${fix.kind} ${fix.meeting.id}`} fix={fix} prepared={prepared} actions={actions} />
      ))}
    </ul>
  )
}
