"use client"

import { useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { peopleOfEvent } from "@/components/core/directory/use-candidates"
import { optionsFor } from "@/components/ui/field-group"
import { SCOPE_ROLES, type ScopeItem, type ScopeRole } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import { messageOfData } from "@/lib/kernel/sentence"

export type Picked = { role: ScopeRole; participationId: string; optional: boolean; moderator?: boolean }

const chip = "inline-flex items-center gap-1 rounded-sm bg-paper-3 py-0.5 pr-1 pl-2 text-[14px]"

/**
 * Single people added by hand, e.g. when a name is ambiguous, each with a role. Also lists people from an
 * imported programme who are not named in the text; they can be removed.
 */
export function SinglePeople({
  eventId,
  people,
  picked,
  onChange,
  brought,
  onBrought,
}: {
  eventId: string
  people: readonly Participant[]
  picked: readonly Picked[]
  onChange: (next: Picked[]) => void
  brought: readonly ScopeItem[]
  onBrought: (next: ScopeItem[]) => void
}) {
  const t = useTranslations("schedule")
  const words = useTranslations("meetings")
  const byId = new Map(people.map((person) => [person.id, person]))
  const setRole = (pick: Picked, name: string): void => {
    const role = SCOPE_ROLES.find((known) => known === name) ?? pick.role
    onChange(
      picked.map((other) =>
        other === pick ? { participationId: pick.participationId, role, optional: false } : other,
      ),
    )
  }
  const nameOf = (id: string) => byId.get(id)?.name ?? ""
  const broughtName = ({ kind, ref }: ScopeItem): string =>
    kind === "CATEGORY" ? messageOfData(words, `scopes.CATEGORY.${ref}`) : words(`scopes.${kind}`, { ref, name: "" })
  return (
    <fieldset className="m-0 border-0 p-0 sm:col-span-6">
      <legend className="mb-1 text-[14px] text-ink-2">{t("picker.title")}</legend>
      <div className="flex flex-wrap items-end gap-2">
        {picked.map((pick, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: one person can stand here in two roles, and a role can be changed
          <span key={`${at} ${pick.participationId}`} className={chip}>
            {nameOf(pick.participationId)}
            <select
              aria-label={t("picker.roleOf", { name: nameOf(pick.participationId) })}
              value={pick.role}
              onChange={({ target }) => setRole(pick, target.value)}
              className="min-h-6 rounded-sm border border-line bg-white text-sm"
            >
              {optionsFor(SCOPE_ROLES, (role) => t(`picker.roles.${role}`))}
            </select>
            {pick.role === "ATTEND" ? (
              <button
                type="button"
                aria-pressed={pick.optional}
                aria-label={t("picker.optionalOf", { name: nameOf(pick.participationId) })}
                onClick={() =>
                  onChange(picked.map((other) => (other === pick ? { ...pick, optional: !pick.optional } : other)))
                }
                className={`min-h-6 rounded-sm border px-1.5 text-[13px] ${pick.optional ? "border-ink bg-ink text-white" : "border-line bg-white text-ink-2"}`}
              >
                {t("picker.optional")}
              </button>
            ) : null}
            <button
              type="button"
              aria-label={t("picker.remove", { name: nameOf(pick.participationId) })}
              onClick={() => onChange(picked.filter((other) => other !== pick))}
              className="h-6 w-6 border-0 bg-transparent text-ink-2"
            >
              ×
            </button>
          </span>
        ))}
        {brought.map((item) => (
          <span key={`${item.role}${item.kind}${item.ref}`} className={chip}>
            {broughtName(item)}
            <span className="text-[13px] text-ink-2">{t(`picker.roles.${item.role}`)}</span>
            <button
              type="button"
              aria-label={t("picker.remove", { name: broughtName(item) })}
              onClick={() => onBrought(brought.filter((other) => other !== item))}
              className="h-6 w-6 border-0 bg-transparent text-ink-2"
            >
              ×
            </button>
          </span>
        ))}
        <Picker
          className="w-56"
          label={t("picker.search")}
          hideLabel
          from={peopleOfEvent(eventId)}
          value={[]}
          except={picked.map(({ participationId }) => participationId)}
          onChange={([person]) =>
            person && onChange([...picked, { role: "ATTEND", participationId: person.id, optional: false }])
          }
        />
      </div>
    </fieldset>
  )
}
