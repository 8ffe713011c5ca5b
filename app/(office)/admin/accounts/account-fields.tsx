"use client"

import { useLocale, useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { SelectField, TextField } from "@/components/ui/field"
import type { LinkablePerson } from "@/lib/core/accounts/queries/accounts"
import { type PlainRole, ROLES, type Role } from "@/lib/kernel/actor"
import { colonOf } from "@/lib/kernel/listed"

type Values = { displayName: string; role: Role; person: LinkablePerson | null }

/** The name, role and person of an account, for creating and changing it. */
export function AccountFields({ account, people }: { account?: Values; people: readonly LinkablePerson[] }) {
  const t = useTranslations("accounts")
  const locale = useLocale()
  const roles = useTranslations("shell")
  return (
    <>
      <TextField
        name="displayName"
        label={t("displayName")}
        hint={t("displayNameHint")}
        defaultValue={account?.displayName}
        required
        maxLength={50}
      />
      <SelectField name="role" label={t("role")} hint={t("roleHint")} defaultValue={account?.role ?? "ORGANISER"}>
        {ROLES.map((role) => (
          <option key={role} value={role}>
            {roles(`roles.${role}`) + colonOf(locale) + t(`roleWords.${role}`)}
          </option>
        ))}
      </SelectField>
      <Picker
        name="personId"
        label={t("page.person")}
        hint={t("personHint")}
        empty={t("noPerson")}
        from={people}
        given={[account?.person]}
      />
    </>
  )
}

export function readAccountFields(given: FormData): { displayName: string; role: PlainRole; personId: string | null } {
  const role = ROLES.find((known) => known === given.get("role")) ?? "DOOR"
  return { displayName: String(given.get("displayName")), role, personId: String(given.get("personId") ?? "") || null }
}
