"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, useState } from "react"
import { Button, LinkButton } from "@/components/ui/button"
import { Callout, Panel } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import type { Enrolment } from "@/lib/core/accounts/store/second-factor"
import { CodeField } from "../sign-in/code-field"
import { enableSecondFactorAction } from "./actions"
import { RecoveryCodes } from "./recovery-codes"

export function EnableForm({ offer, must }: { offer: Enrolment; must: boolean }) {
  const t = useTranslations("accounts")
  const words = useRefusalWords()
  const [codes, setCodes] = useState<readonly string[] | null>(null)
  const { run, busy, refusal } = useAction(enableSecondFactorAction, {
    quiet: true,
    onDone: ({ recoveryCodes }) => setCodes(recoveryCodes),
  })
  if (codes) return <RecoveryCodes codes={codes} />
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    void run({ code: String(new FormData(event.currentTarget).get("code")) })
  }
  return (
    <Panel padded>
      <h1 className="m-0 font-semibold text-[20px]">{t("secondFactor.title")}</h1>
      <p className="mt-1 mb-4 text-[14px] text-ink-2">{t(must ? "secondFactor.must" : "secondFactor.lead")}</p>
      <ol className="m-0 mb-4 grid list-decimal gap-3 pl-5 text-[15px]">
        <li>{t("secondFactor.install")}</li>
        <li>
          {t("secondFactor.scan")}
          {/* biome-ignore lint/performance/noImgElement: a drawing in the page, nothing to load */}
          <img
            src={`data:image/svg+xml;utf8,${encodeURIComponent(offer.picture)}`}
            alt={t("secondFactor.picture")}
            width={200}
            height={200}
            className="my-2 block rounded-md border border-line"
          />
          <span className="block text-[13px] text-ink-2">{t("secondFactor.type")}</span>
          <span className="block font-mono text-[14px]" style={{ userSelect: "all", overflowWrap: "anywhere" }}>
            {offer.secret}
          </span>
        </li>
        <li>{t("secondFactor.enter")}</li>
      </ol>
      <form method="post" onSubmit={submit} className="grid gap-4">
        {refusal ? <Callout tone="seal" title={words(refusal)} /> : null}
        <CodeField />
        <Button type="submit" tone="primary" busy={busy}>
          {t("secondFactor.on")}
        </Button>
        {must ? null : <LinkButton href="/my-account">{t("cancel")}</LinkButton>}
      </form>
    </Panel>
  )
}
