"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { RoleField } from "@/components/core/accounts/role-field"
import { Picker } from "@/components/core/directory/picker"
import type { CandidateSource } from "@/components/core/directory/use-candidates"
import { TextField } from "@/components/ui/field"
import type { AccountRow } from "@/lib/core/accounts/schema"
import { type PlainRole, ROLES } from "@/lib/kernel/actor"

type Values = Pick<AccountRow, "displayName" | "role" | "person">

/** The name, role and person of an account, for creating and changing it. */
export function AccountFields({ account, people }: { account?: Values; people: CandidateSource }) {
  const t = useTranslations("accounts")
  const [name, setName] = useState(account?.displayName ?? "")
  return (
    <>
      <Picker
        name="personId"
        label={t("page.person")}
        hint={t("personHint")}
        empty={t("noPerson")}
        from={people}
        given={[account?.person]}
        onChange={([person]) => person && !account && setName(person.name)}
      />
      <TextField
        name="displayName"
        label={t("displayName")}
        hint={t("displayNameHint")}
        value={name}
        onChange={({ target }) => setName(target.value)}
        required
        maxLength={50}
      />
      <RoleField given={account?.role} />
    </>
  )
}

export function readAccountFields(given: FormData): { displayName: string; role: PlainRole; personId: string | null } {
  const role = ROLES.find((known) => known === given.get("role")) ?? "DOOR"
  return { displayName: String(given.get("displayName")), role, personId: String(given.get("personId") ?? "") || null }
}
