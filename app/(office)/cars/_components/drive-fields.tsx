import { useTranslations } from "next-intl"
import { TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import type { Drive } from "@/lib/cars/cars/schema/fleet"

/** `of` begins the names of the fields, where a form has several drives. */
type Props = { drive?: Drive | null; legend?: string; required?: boolean; of?: string }

export function DriveFields({ drive, legend, required, of = "" }: Props) {
  const t = useTranslations("cars.places")
  return (
    <FieldGroup least={200} legend={legend}>
      <TextField
        type="number"
        name={`${of}minutes`}
        label={t("minutes")}
        defaultValue={drive?.minutes}
        min={1}
        max={1440}
        required={required}
      />
      <TextField
        type="number"
        name={`${of}kilometres`}
        label={t("kilometres")}
        defaultValue={drive ? drive.metres / 1000 : undefined}
        min={0}
        max={3000}
        step="any"
        required={required}
      />
    </FieldGroup>
  )
}
