"use client"

import { useTranslations } from "next-intl"
import { type ClipboardEvent, type ReactElement, useEffect, useRef, useState } from "react"
import { classNames } from "@/components/ui/class-names"
import { TextField } from "@/components/ui/field"
import {
  canJoinOnline,
  editJoinDetails,
  hasJoinDetails,
  JOIN_FIELDS,
  JOIN_LIMITS,
  type JoinDetails,
  type JoinField,
  pickJoinDetails,
  type SomeJoinDetails,
  withoutLinkPasscode,
} from "@/lib/kernel/joining/details"
import { readPasted, withPasted } from "@/lib/kernel/joining/form-edits"
import { LONGEST_INVITATION } from "@/lib/kernel/joining/invitation"
import { classifyLink } from "@/lib/kernel/joining/links"
import { officeProfile } from "@/lib/kernel/office-profile"
import { hasChoices, JoinChoices, type Pasted, QuotedReply } from "./join-choices"

type Props = {
  value: SomeJoinDetails
  onChange: (details: Partial<JoinDetails>) => void
  /** In place of the usual one under the link. */
  hint?: string
  /** The server has refused the link. */
  isRefused: boolean
  className?: string
}

/** The pasted text with the addresses of its links, which a copy from a mail has only in its HTML. */
function readClipboard({ clipboardData }: ClipboardEvent): string {
  const html = new DOMParser().parseFromString(clipboardData.getData("text/html"), "text/html")
  const links = [...html.querySelectorAll("a[href^='http']")].map((link) => link.getAttribute("href"))
  return [clipboardData.getData("text"), ...links].join("\n")
}

/** The link to join a meeting and, once it has one, its number, passcode and dial-in line. A pasted invitation fills them all. */
export function JoinFields({ value, onChange, hint, isRefused, className }: Props): ReactElement {
  const t = useTranslations("joining")
  const details = pickJoinDetails(value)
  const [pasted, setPasted] = useState<Pasted | "tooLong" | null>(null)
  // The field may have been emptied before another link is pasted.
  const linked = useRef(details)
  useEffect(() => {
    const { joinUrl } = details
    if (joinUrl && withoutLinkPasscode(joinUrl) !== withoutLinkPasscode(linked.current.joinUrl))
      linked.current = details
  })
  const [dropped, setDropped] = useState<readonly JoinField[]>([])

  // A typed ID or passcode is applied to the details as they were before it, so that typing the old one again brings them back.
  const [beforeTyping, setBeforeTyping] = useState<JoinDetails | null>(null)
  const typeCode = (edit: Partial<JoinDetails>): void => {
    const before = beforeTyping ?? details
    setBeforeTyping(before)
    setPasted(null)
    setDropped([])
    const { joinNumber, joinPasscode } = { ...details, ...edit }
    onChange(editJoinDetails(before, { joinNumber, joinPasscode }))
  }
  const change = (edit: Partial<JoinDetails>): void => {
    setBeforeTyping(null)
    onChange(edit)
  }
  const passcodeHint = beforeTyping?.joinDialIn && !details.joinDialIn ? t("dialInDropped") : undefined
  const hasNewLink = beforeTyping !== null && beforeTyping.joinUrl !== details.joinUrl
  const isRenumbered = hasNewLink && withoutLinkPasscode(beforeTyping.joinUrl) !== details.joinUrl
  const linkHint = hasNewLink && !isRenumbered ? t("linkShortened") : undefined
  const numberHint = isRenumbered ? t(details.joinUrl ? "linkRenumbered" : "linkDropped") : undefined

  const replace = (next: JoinDetails, former: JoinDetails): void => {
    linked.current = next
    setDropped(JOIN_FIELDS.filter((field) => former[field]))
    change(next)
  }
  const takeInvitation = (event: ClipboardEvent): void => {
    const text = readClipboard(event)
    const isPlain = !/[\s\p{sc=Han}]/u.test(event.clipboardData.getData("text").trim())
    const corrected = isPlain ? pickJoinDetails(null) : details
    const invitation =
      text.length > LONGEST_INVITATION ? "tooLong" : readPasted(text, corrected, officeProfile().country)
    // A part of a link, or one that is known not to open a meeting, is pasted as it is.
    if (isPlain && (invitation === "tooLong" || !canJoinOnline(invitation.details))) {
      setPasted(null)
      return
    }
    event.preventDefault()
    setPasted(invitation === "tooLong" ? invitation : { ...invitation, text, before: details })
    if (invitation === "tooLong" || hasChoices(invitation) || !hasJoinDetails(invitation.details)) return
    replace(withPasted(details, linked.current, invitation.details), details)
  }
  const read = pasted === "tooLong" ? null : pasted
  const isAsking = read !== null && hasChoices(read)
  const taken = JOIN_FIELDS.filter(
    (field) => !isAsking && read?.details[field] && read.details[field] === details[field],
  )
  const lost = dropped.filter((field) => !details[field])
  const named = (fields: readonly JoinField[]): string => fields.map((field) => t(`fields.${field}`)).join(" · ")
  const findError = (): string | undefined => {
    if (pasted === "tooLong") return t("tooLong", { most: LONGEST_INVITATION })
    if (classifyLink(details.joinUrl) === "other") return t("notForJoining")
    if (read && !canJoinOnline(read.details) && !isAsking && !details.joinUrl) return t("noLink")
    return isRefused ? t("badLink", { most: JOIN_LIMITS.joinUrl }) : undefined
  }
  const bind = (field: JoinField) => ({
    label: t(`fields.${field}`),
    autoComplete: "off",
    spellCheck: false,
    maxLength: JOIN_LIMITS[field],
    value: details[field],
    onChange: ({ target }: { target: { value: string } }) => {
      setPasted(null)
      change({ [field]: target.value })
    },
  })
  return (
    <div className={classNames("grid gap-3 sm:grid-cols-2", className)}>
      <TextField
        {...bind("joinUrl")}
        className="sm:col-span-2"
        hint={hint ?? t(details.joinNumber && !details.joinUrl ? "onlyNumber" : "hint")}
        inputMode="url"
        error={findError()}
        onPaste={takeInvitation}
      />
      {read && isAsking ? (
        <JoinChoices key={read.text} pasted={read} onChoose={(chosen) => replace(chosen, read.before)} />
      ) : null}
      {hasJoinDetails(details) || linked.current.joinUrl ? (
        <>
          <TextField
            {...bind("joinNumber")}
            hint={numberHint}
            onChange={({ target }) => typeCode({ joinNumber: target.value })}
          />
          <TextField
            {...bind("joinPasscode")}
            hint={linkHint}
            onChange={({ target }) => typeCode({ joinPasscode: target.value })}
          />
          <TextField {...bind("joinDialIn")} error={passcodeHint} className="sm:col-span-2" />
        </>
      ) : null}
      <p role="status" className="m-0 text-pine text-sm empty:hidden sm:col-span-2">
        {taken.some((field) => field !== "joinUrl") && !read?.hasRemarkOnCodes
          ? t("taken", { fields: named(taken) })
          : null}
        {read?.hasRemarkOnCodes && !isAsking ? <span className="block text-seal">{t("checkCodes")}</span> : null}
        {lost.length > 0 ? <span className="block text-seal">{t("dropped", { fields: named(lost) })}</span> : null}
      </p>
      {read?.hasRemarkOnCodes && !isAsking ? <QuotedReply reply={read.reply} passcode={details.joinPasscode} /> : null}
    </div>
  )
}
