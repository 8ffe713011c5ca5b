"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import type { KeeperChoice } from "@/lib/core/directory/queries/body-pages"
import { bodyKindKey, offeredBodyKinds } from "@/lib/core/directory/rules/body-kinds"
import type { BodyHead } from "@/lib/core/directory/schema/body"
import { isCongressOffice } from "@/lib/kernel/office-profile"

type Props = {
  body?: Pick<BodyHead, "name" | "kind" | "term"> & { restricted?: boolean }
  keepers: readonly KeeperChoice[]
  /** Whether the office shares. Otherwise every body is restricted to its keepers. */
  shares: boolean
}

/** What a body is called, and who keeps it. */
export function BodyFields({ body, keepers, shares }: Props) {
  const t = useTranslations("directory")
  const [restricted, setRestricted] = useState(!shares || (body?.restricted ?? false))
  return (
    <>
      <TextField
        name="name"
        label={t("body.name")}
        placeholder={isCongressOffice() ? t("body.nameExample") : undefined}
        defaultValue={body?.name}
        required
        maxLength={60}
      />
      <FieldGroup least={200}>
        <SelectField
          name="kind"
          label={t("body.kind")}
          defaultValue={body?.kind ?? (isCongressOffice() ? "standing" : "committee")}
        >
          {optionsFor(offeredBodyKinds(body?.kind), (kind) => t(bodyKindKey(kind)))}
        </SelectField>
        <TextField
          name="term"
          label={t("body.term")}
          placeholder={t("body.termExample")}
          defaultValue={body?.term}
          maxLength={40}
        />
      </FieldGroup>
      {shares ? (
        <CheckField
          name="restricted"
          label={t("body.restrict")}
          checked={restricted}
          onChange={({ target }) => setRestricted(target.checked)}
        />
      ) : null}
      {keepers.length > 0 ? (
        <div>
          <FieldGroup legend={t("body.keepers")}>
            {keepers.map(({ id, name, ticked }) => (
              <CheckField key={id} name="keeperIds[]" value={id} label={name} defaultChecked={ticked} />
            ))}
          </FieldGroup>
          <p className="m-0 mt-1 text-ink-2 text-sm">{t(restricted ? "body.keepersHint" : "body.keepersOfShared")}</p>
        </div>
      ) : null}
    </>
  )
}
