import { useLocale, useTranslations } from "next-intl"
import type { ComponentProps, ReactNode } from "react"
import { ScanBox } from "@/app/(office)/_scans/scan-box"
import { DryRunButton } from "@/components/core/notices/dry-run-button"
import { SubmitToSign } from "@/components/session/documents/submit-to-sign"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { Callout, Panel } from "@/components/ui/panel"
import { Provisional } from "@/components/ui/provisional"
import { mayCheckVersion } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { CheckerChoice } from "@/lib/core/events/schema/checker"
import { maySendNotices } from "@/lib/core/notices/policy"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { colonOf, listed } from "@/lib/kernel/listed"
import { dayLabel, momentLabel } from "@/lib/kernel/zoned"
import type { StoredLetter } from "@/lib/session/letters/queries"
import type { LetterContext } from "@/lib/session/letters/rules/draft"
import { letterRecipients, staleParts, takesPaperSignature } from "@/lib/session/letters/rules/draft"
import { letterBody } from "@/lib/session/letters/rules/paper"
import { letterVersion } from "@/lib/session/letters/schema/scan"
import {
  editLetterAction,
  scanLetterAction,
  sendLetterAction,
  signLetterAction,
  submitLetterAction,
  tryLetterAction,
} from "../actions"
import { LetterForm } from "./letter-form"

type Props = {
  actor: UserActor
  membership: Membership
  ground: LetterContext
  letter: StoredLetter
  checkers: readonly CheckerChoice[]
  open: boolean
}

function EditButtons({ letter, fixed }: ComponentProps<typeof LetterForm>) {
  const t = useTranslations("letters")
  return (
    <>
      <LetterForm letter={letter} fixed={fixed} />
      <FormDialog
        size="sm"
        label={t("attach")}
        lead={t("attachLead")}
        submit={t("attach")}
        action={editLetterAction}
        fixed={{ ...fixed, edit: "attach" }}
      >
        <TextField name="file" label={t("annexes")} type="file" required />
      </FormDialog>
      <FormDialog
        size="sm"
        label={t("remove")}
        lead={t("removeLead")}
        submit={t("remove")}
        action={editLetterAction}
        fixed={{ ...fixed, edit: "remove" }}
      />
    </>
  )
}

function Uploads({
  letter,
  fixed,
  files,
  mayEdit,
}: ComponentProps<typeof LetterForm> & { letter: StoredLetter; files: string; mayEdit: boolean }) {
  const t = useTranslations("letters")
  return letter.uploads.map(({ id, name }) => (
    <p key={id} className="m-0 break-all">
      <a href={files + id} className="text-blue underline">
        {name}
      </a>{" "}
      {mayEdit ? (
        <ActionButton
          size="sm"
          label={t("detach")}
          about={name}
          action={editLetterAction}
          input={{ ...fixed, edit: "detach", fileId: id }}
        />
      ) : null}
    </p>
  ))
}

function StaleParts({
  stale,
  fixed,
  mayEdit,
}: Pick<ComponentProps<typeof LetterForm>, "fixed"> & { stale: ReturnType<typeof staleParts>; mayEdit: boolean }) {
  const t = useTranslations("letters")
  const locale = useLocale()
  const parts = stale.map((part) => t(`fields.${part}`))
  return (
    <Callout
      tone="amber"
      title={t("stale", { parts: listed(parts, locale) })}
      action={
        mayEdit && (
          <ActionButton size="sm" label={t("refill")} action={editLetterAction} input={{ ...fixed, edit: "refill" }} />
        )
      }
    />
  )
}

/** A letter cannot be numbered without its series, so the first one asks for it here. */
function NumberFields({ letter }: { letter: StoredLetter }): ReactNode {
  const t = useTranslations("letters")
  return (
    <>
      {letter.series === "" ? <TextField name="series" label={t("fields.series")} required maxLength={12} /> : null}
      <TextField name="serial" label={t("serial")} type="number" min={1} max={99_999} />
    </>
  )
}

function RecordSignature({
  letter,
  fixed,
  isPrimary,
}: ComponentProps<typeof LetterForm> & { isPrimary: boolean }): ReactNode {
  const t = useTranslations("letters")
  return (
    <FormDialog
      tone={isPrimary ? "primary" : undefined}
      label={t("onPaper.label")}
      lead={t("onPaper.lead")}
      submit={t("onPaper.label")}
      action={signLetterAction}
      fixed={fixed}
    >
      <TextField name="onPaperBy" label={t("submit.signer")} required maxLength={50} />
      <NumberFields letter={letter} />
    </FormDialog>
  )
}

/** A letter with its text, where it stands, and what this user can do next. */
export function LetterCard({ actor, membership, ground, letter, checkers, open }: Props) {
  const t = useTranslations("letters")
  const locale = useLocale()
  const { id: eventId, zone } = ground.event
  const { id: letterId, revision, signed, signedAt, sentAt, dueAt } = letter
  const fixed = { eventId, letterId, revision }
  const mayEdit = sentAt === null && maySendNotices(actor, membership)
  const signs = !signed && mayCheckVersion(actor, membership, letter.authorIds)
  const signers = signed ? [] : checkers.filter(({ id }) => !letter.authorIds.includes(id))
  const takesPaper = mayEdit && !signed && takesPaperSignature(ground)
  const asked = signers.filter(({ isMember }) => isMember).map(({ name }) => name)
  const stale = sentAt === null ? staleParts(letter, ground) : []
  const count = letterRecipients(letter, ground).length
  const files = `/api/events/${eventId}/documents/letter?letterId=${letterId}&file=`
  const facts = [
    t(`kinds.${letter.kind}`),
    letter.number,
    signedAt && t("signedBy", { name: letter.signedBy, time: momentLabel(signedAt, zone, locale) }),
    !signs && asked.length > 0 && t("submit.waitsFor", { names: listed(asked, locale) }),
    sentAt === null && dueAt && t("dueBy", { day: dayLabel(fromMinutes(dueAt), zone, locale) }),
  ]
  return (
    <Panel
      padded
      title={letter.title}
      aside={
        <Badge mark tone={sentAt ? "pine" : "amber"}>
          {t(sentAt ? "sent" : signed ? "signed" : "unsigned")}
        </Badge>
      }
    >
      <div className="flex flex-col gap-3">
        <p className="m-0 text-ink-2">
          {facts.filter(Boolean).join(" · ")}
          <Provisional years={sentAt === null ? letter.provisionalYears : []} className="text-sm" />
        </p>
        {stale.length > 0 ? <StaleParts stale={stale} fixed={fixed} mayEdit={mayEdit} /> : null}
        <div className="flex flex-wrap items-center gap-2">
          <FileLink size="sm" href={`${files}pdf`}>
            PDF
          </FileLink>
          <FileLink size="sm" href={`${files}docx`}>
            {t("docx")}
          </FileLink>
          {mayEdit ? <EditButtons letter={letter} fixed={fixed} /> : null}
          <span className="flex-1" />
          {signs ? (
            <FormDialog
              tone="primary"
              label={t("sign")}
              lead={t("signLead")}
              submit={t("sign")}
              action={signLetterAction}
              fixed={fixed}
            >
              <NumberFields letter={letter} />
            </FormDialog>
          ) : null}
          {takesPaper ? (
            <RecordSignature letter={letter} fixed={fixed} isPrimary={!signs && signers.length === 0} />
          ) : null}
          {mayEdit && !signed && !signs && (signers.length > 0 || !takesPaper) ? (
            <SubmitToSign signers={signers} action={submitLetterAction} fixed={fixed} />
          ) : null}
          {mayEdit && signed ? (
            <>
              <DryRunButton action={tryLetterAction} input={fixed} />
              <FormDialog
                tone="primary"
                label={t("send")}
                lead={t("sendLead", { count })}
                submit={t("send")}
                action={sendLetterAction}
                fixed={fixed}
              />
            </>
          ) : null}
          {letter.noticeId ? (
            <LinkButton href={`/events/${eventId}/notices?notice=${letter.noticeId}`}>{t("receipts")}</LinkButton>
          ) : null}
        </div>
        <ScanBox
          signed={letterVersion(letter)}
          textHref={`${files}text`}
          mayChange={maySendNotices(actor, membership)}
          action={scanLetterAction}
          fixed={{ eventId }}
        />
        <Uploads letter={letter} fixed={fixed} files={files} mayEdit={mayEdit} />
        <details open={open}>
          <summary className="py-1 text-blue">{t("text")}</summary>
          <p lang="zh-CN" className="m-0 max-w-3xl whitespace-pre-wrap break-words font-serif text-[17px]">
            {[letter.addressees + colonOf("zh-CN"), ...letterBody(letter, zone).map(({ text }) => text)].join(
              "\n\u3000\u3000",
            )}
          </p>
        </details>
      </div>
    </Panel>
  )
}
