import type { Translator } from "next-intl"
import { CheckField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import type { WebhookDto } from "@/lib/core/webhooks/queries"
import { chosenKind } from "@/lib/core/webhooks/schema/kinds"
import { LONGEST_ADDRESS } from "@/lib/kernel/outgoing-address"
import { kindWords } from "./words"

export function WebhookFields({ t, hook }: { t: Translator<"webhooks">; hook?: WebhookDto }) {
  return (
    <>
      <TextField name="name" label={t("name")} hint={t("nameHint")} maxLength={60} defaultValue={hook?.name} />
      <TextField
        name="url"
        label={t("url")}
        hint={t("urlHint")}
        inputMode="url"
        placeholder="https://"
        required
        maxLength={LONGEST_ADDRESS}
        defaultValue={hook?.url}
      />
      <FieldGroup legend={t("chooseKinds")} least={200}>
        {chosenKind.options.map((kind) => (
          <CheckField
            key={kind}
            name="kinds[]"
            value={kind}
            label={kindWords(t, kind)}
            defaultChecked={hook?.kinds.includes(kind)}
          />
        ))}
      </FieldGroup>
    </>
  )
}
