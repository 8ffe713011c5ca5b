"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { SelectField, TextField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { ANSWERS, type GivenAnswer, SUBSTITUTE_DETAILS, type SubstituteDetails } from "@/lib/core/presence/schema"
import type { EnterAction, ListedReceipt } from "./types"

/** 代填回执: enters an answer given by telephone. */
export function EnterDialog({ row, enter, onClose }: { row: ListedReceipt; enter: EnterAction; onClose: () => void }) {
  const t = useTranslations("notices")
  const shell = useTranslations("shell")
  const { needsSubstitutePost, asksSubstituteDetails } = ASSEMBLIES[useAssembly()]
  const [answer, setAnswer] = useState<GivenAnswer>("ATTEND")
  const [reason, setReason] = useState(row.reason)
  const [substituteName, setName] = useState(row.substituteName)
  const [substitutePost, setPost] = useState(row.substitutePost)
  const [substitutePhone, setPhone] = useState(row.substitutePhone)
  const [details, setDetails] = useState<SubstituteDetails>({})
  const router = useRouter()
  const save = useAction(enter, {
    done: t("entered"),
    onDone: ({ preview }) => {
      onClose()
      if (preview) router.push(preview)
    },
  })
  const footer = (
    <>
      <Button onClick={onClose}>{shell("cancel")}</Button>
      <Button
        tone="primary"
        busy={save.busy}
        onClick={() =>
          save.run({
            recipientId: row.recipientId,
            answer,
            reason,
            substituteName,
            substitutePost,
            substitutePhone,
            ...(answer === "SUBSTITUTE" && details),
          })
        }
      >
        {t("save")}
      </Button>
    </>
  )
  return (
    <Dialog open onClose={onClose} title={t("enterTitle", { name: row.name })} lead={t("enterLead")} footer={footer}>
      <div className="grid gap-3">
        <SelectField
          label={t("answer")}
          value={answer}
          onChange={(event) => setAnswer(event.target.value as GivenAnswer)}
        >
          {ANSWERS.filter((choice) => choice !== "SUBSTITUTE" || row.represented).map((choice) => (
            <option key={choice} value={choice}>
              {t(`answers.${choice}`)}
            </option>
          ))}
        </SelectField>
        {answer === "SUBSTITUTE" ? (
          <>
            <TextField
              label={t("substituteName")}
              value={substituteName}
              required
              maxLength={50}
              onChange={(event) => setName(event.target.value)}
            />
            <TextField
              label={t("substitutePost")}
              value={substitutePost}
              required={needsSubstitutePost}
              maxLength={100}
              onChange={(event) => setPost(event.target.value)}
            />
            <PhoneField
              label={t("substitutePhone")}
              value={substitutePhone}
              maxLength={40}
              onChange={(event) => setPhone(event.target.value)}
            />
            {asksSubstituteDetails
              ? SUBSTITUTE_DETAILS.map(({ name, type, max }) => (
                  <TextField
                    key={name}
                    name={name}
                    type={type}
                    label={t(`substituteDetails.${name}`)}
                    placeholder={
                      substituteName !== "" && substituteName === row.substituteName
                        ? t("substituteDetails.unchanged")
                        : undefined
                    }
                    value={details[name] ?? ""}
                    maxLength={max}
                    onChange={(event) => setDetails({ ...details, [name]: event.target.value })}
                  />
                ))
              : null}
          </>
        ) : null}
        {answer === "ATTEND" ? null : (
          <TextField
            label={t("reason")}
            value={reason}
            maxLength={500}
            onChange={(event) => setReason(event.target.value)}
          />
        )}
      </div>
    </Dialog>
  )
}
