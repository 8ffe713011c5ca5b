"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, useState } from "react"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import { useList } from "@/components/ui/use-list"
import type { FirstPassword } from "@/lib/core/accounts/store/accounts"
import type { Guide } from "@/lib/workflows/start/queries/guide"
import { ShownPassword } from "../../../../admin/accounts/shown-password"
import { putMemberAction } from "../../settings/actions"
import { createCheckerAction } from "../actions"
import { Step } from "./step"

/** The second person who checks the plan: an account of the office, or one that is created here. */
export function CheckerStep({ eventId, checkers }: { eventId: string; checkers: Guide["checkers"] }) {
  const t = useTranslations("start.checker")
  const list = useList()
  const [created, setCreated] = useState<FirstPassword | null>(null)
  const members = checkers.choices.filter(({ isMember }) => isMember)
  const others = checkers.choices.filter(({ isMember }) => !isMember)
  const known = members.length > 0
  const choices = (
    <div className="grid items-start gap-x-8 gap-y-4 lg:grid-cols-3">
      {others.length > 0 ? (
        <ActionForm action={putMemberAction} fixed={{ eventId, areas: [] }} submit={t("choose")}>
          <SelectField name="userId" label={t("existing")}>
            {namedOptions(others)}
          </SelectField>
        </ActionForm>
      ) : null}
      {checkers.mayCreate ? (
        <NewChecker eventId={eventId} onDone={setCreated} />
      ) : (
        <p className="m-0 text-ink-2 text-sm lg:col-span-2">{t("askAdministrator")}</p>
      )}
    </div>
  )
  return (
    <Step
      id="checker"
      title={t("title")}
      state={known ? "done" : "needed"}
      summary={known ? t("done", { names: list(members.map(({ name }) => name)) }) : t("missing")}
    >
      {known ? (
        <details>
          <summary className="text-blue text-sm">{t("another")}</summary>
          <div className="mt-2">{choices}</div>
        </details>
      ) : (
        choices
      )}
      <ShownPassword
        loginName={created?.loginName ?? ""}
        password={created?.password ?? null}
        onClose={() => setCreated(null)}
      />
    </Step>
  )
}

function NewChecker({ eventId, onDone }: { eventId: string; onDone: (account: FirstPassword) => void }) {
  const t = useTranslations("start.checker")
  const accounts = useTranslations("accounts")
  const words = useRefusalWords()
  const { run, busy, refusal } = useAction(createCheckerAction, { quiet: true, onDone })
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const given = new FormData(event.currentTarget)
    void run({ eventId, displayName: String(given.get("displayName")), loginName: String(given.get("loginName")) })
  }
  const malformed = refusal?.code === "bad_input" && String(refusal.fields).includes("loginName")
  const taken = refusal?.code === "login_name_taken" ? words(refusal) : null
  const error = malformed ? accounts("loginNameHint") : taken
  return (
    <form method="post" onSubmit={submit} autoComplete="off" className="flex flex-col gap-3 lg:col-span-2">
      <div className="grid gap-3 sm:grid-cols-2">
        <TextField name="displayName" label={t("name")} maxLength={50} required />
        <TextField
          name="loginName"
          label={accounts("loginName")}
          hint={malformed ? undefined : accounts("loginNameHint")}
          error={error}
          maxLength={40}
          autoCapitalize="none"
          spellCheck={false}
          required
        />
      </div>
      {refusal && !error ? <Callout tone="seal" title={words(refusal)} /> : null}
      <div>
        <Button type="submit" tone="primary" busy={busy}>
          {t("create")}
        </Button>
      </div>
    </form>
  )
}
