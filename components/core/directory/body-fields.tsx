import { useTranslations } from "next-intl"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import type { KeeperChoice } from "@/lib/core/directory/queries/body-pages"
import { BODY_KINDS, type BodyHead } from "@/lib/core/directory/schema/body"

type Props = { body?: Pick<BodyHead, "name" | "kind" | "term">; keepers: readonly KeeperChoice[] }

/** What a body is called, and who keeps it. */
export function BodyFields({ body, keepers }: Props) {
  const t = useTranslations("directory")
  return (
    <>
      <TextField
        name="name"
        label={t("body.name")}
        placeholder={t("body.nameExample")}
        defaultValue={body?.name}
        required
        maxLength={60}
      />
      <FieldGroup least={200}>
        <SelectField name="kind" label={t("body.kind")} defaultValue={body?.kind ?? "standing"}>
          {optionsFor(BODY_KINDS, (kind) => t(`kinds.${kind}`))}
        </SelectField>
        <TextField
          name="term"
          label={t("body.term")}
          placeholder={t("body.termExample")}
          defaultValue={body?.term}
          maxLength={40}
        />
      </FieldGroup>
      {keepers.length > 0 ? (
        <div>
          <FieldGroup legend={t("body.keepers")}>
            {keepers.map(({ id, name, ticked }) => (
              <CheckField key={id} name="keeperIds[]" value={id} label={name} defaultChecked={ticked} />
            ))}
          </FieldGroup>
          <p className="m-0 mt-1 text-ink-2 text-sm">{t("body.keepersHint")}</p>
        </div>
      ) : null}
    </>
  )
}
