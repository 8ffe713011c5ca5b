"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Picker } from "@/components/core/directory/picker"
import { useAssembly } from "@/components/core/events/assembly"
import { CheckField } from "@/components/ui/field"
import type { AudienceChoices } from "@/lib/core/notices/queries/audience-choices"
import type { Audience } from "@/lib/core/notices/schema"
import { categoryLabel } from "@/lib/core/people/rules/categories"

type Props = { choices: AudienceChoices; audience: Audience; onChange: (audience: Audience) => void }

const toggled = <T,>(list: readonly T[], item: T, on: boolean): T[] =>
  on ? [...list, item] : list.filter((other) => other !== item)

/** The recipients of a notice: everybody who matches at least one choice, and single people by name. */
export function AudienceFields({ choices, audience, onChange }: Props) {
  const t = useTranslations("notices")
  const assembly = useAssembly()
  const people = useTranslations("people")
  const set = (part: Partial<Audience>) => onChange({ ...audience, ...part })
  const everybody = (
    <CheckField
      label={t("new.everybody")}
      checked={audience.everybody}
      onChange={(event) => set({ everybody: event.target.checked })}
    />
  )
  if (audience.everybody) return everybody
  return (
    <div className="grid gap-4">
      {everybody}
      <Choice title={t("new.categories")}>
        {choices.categories.map(({ category, count }) => (
          <CheckField
            key={category}
            label={`${categoryLabel(category, assembly, people)} ${count}`}
            checked={audience.categories.includes(category)}
            onChange={(event) => set({ categories: toggled(audience.categories, category, event.target.checked) })}
          />
        ))}
      </Choice>
      <Choice title={t("new.groups", { assembly })}>
        {choices.groups.map(({ id, name, count }) => (
          <CheckField
            key={id}
            label={`${name} ${count}`}
            checked={audience.groupIds.includes(id)}
            onChange={(event) => set({ groupIds: toggled(audience.groupIds, id, event.target.checked) })}
          />
        ))}
      </Choice>
      <Choice title={t("new.meetings")} tall>
        {choices.meetings.map(({ id, title, when }) => (
          <CheckField
            key={id}
            label={`${title} ${when}`}
            checked={audience.meetingIds.includes(id)}
            onChange={(event) => set({ meetingIds: toggled(audience.meetingIds, id, event.target.checked) })}
          />
        ))}
      </Choice>
      <Picker
        many
        label={t("new.people")}
        from={choices.people}
        value={audience.participationIds}
        onChange={(chosen) => set({ participationIds: chosen.map(({ id }) => id) })}
      />
    </div>
  )
}

function Choice({ title, tall, children }: { title: string; tall?: boolean; children: ReactNode }) {
  return (
    <fieldset className="m-0 border-0 p-0">
      <legend className="mb-1 p-0 text-[14px] text-ink-2">{title}</legend>
      <div className={`flex flex-wrap gap-x-4 gap-y-1 ${tall ? "max-h-48 overflow-y-auto" : ""}`}>{children}</div>
    </fieldset>
  )
}
