"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { updateOfficeSettingsAction } from "@/app/(office)/rooms/actions"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import type { OfficeSettings } from "@/lib/core/office/schema"
import { NO_LINKS, parseLinkAddress } from "@/lib/kernel/link-address"

type Props = { settings: OfficeSettings; current: string | null }

/** Asks whether phones reach the server, and where. The other settings are saved as they were read. */
export function LinkAddressForm({ settings, current }: Props): ReactNode {
  const t = useTranslations("bookings.office")
  const [isReachable, setReachable] = useState(current !== null)
  const [typed, setTyped] = useState(current ?? "")
  const [wasTried, setTried] = useState(false)
  const { run, busy } = useAction(updateOfficeSettingsAction, { done: t("saved") })
  const linkAddress = isReachable ? parseLinkAddress(typed) : NO_LINKS
  return (
    <form
      method="post"
      className="flex max-w-3xl flex-col gap-4"
      onSubmit={(event) => {
        event.preventDefault()
        setTried(true)
        if (linkAddress) void run({ ...settings, linkAddress })
      }}
    >
      <Panel title={t("phones")} padded>
        <div className="grid gap-3">
          <SelectField
            label={t("phonesReach")}
            hint={t("phonesHint")}
            value={String(isReachable)}
            onChange={(event) => setReachable(event.target.value === "true")}
          >
            <option value="false">{t("phonesNo")}</option>
            <option value="true">{t("phonesYes")}</option>
          </SelectField>
          {isReachable ? (
            <TextField
              label={t("linkAddress")}
              hint={t("linkAddressHint")}
              inputMode="url"
              placeholder="https://huiwu.example.org"
              maxLength={200}
              value={typed}
              onChange={(event) => setTyped(event.target.value)}
              error={wasTried && !linkAddress ? t("linkAddressWrong") : undefined}
            />
          ) : null}
        </div>
      </Panel>
      <div>
        <Button type="submit" tone="primary" busy={busy}>
          {t("save")}
        </Button>
      </div>
    </form>
  )
}
