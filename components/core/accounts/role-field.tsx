import { useLocale, useTranslations } from "next-intl"
import { SelectField } from "@/components/ui/field"
import { ROLES, type Role } from "@/lib/kernel/actor"
import { colonOf } from "@/lib/kernel/listed"

/** The role of an account, each with what it may do. */
export function RoleField({ given = "ORGANISER" }: { given?: Role }) {
  const t = useTranslations("accounts")
  const locale = useLocale()
  const roles = useTranslations("shell")
  return (
    <SelectField name="role" label={t("role")} hint={t("roleHint")} defaultValue={given}>
      {ROLES.map((role) => (
        <option key={role} value={role}>
          {roles(`roles.${role}`) + colonOf(locale) + t(`roleWords.${role}`)}
        </option>
      ))}
    </SelectField>
  )
}
