import type { ReactNode } from "react"
import type { Typed } from "@/app/_link/answer-form"
import { LINK } from "@/app/_link/parts"
import { Card } from "@/app/p/[link]/replies/link-parts"
import { Fold, Hidden, marksOf, Send, Tick, Upload } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { correctionDay } from "@/lib/deputies/replies/rules/corrected"
import { copiesOfReply, sharingReply, textFor } from "@/lib/deputies/replies/rules/merged"
import { replyVersion } from "@/lib/deputies/replies/rules/scan"
import { mergedText } from "@/lib/deputies/replies/rules/words"
import type { Reply } from "@/lib/deputies/replies/schema/handling"
import { replyInput } from "@/lib/deputies/replies/schema/inputs"
import { replyLetter } from "@/lib/deputies/replies/templates/letter"
import { colonOf } from "@/lib/kernel/listed"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import type { AttachedScan } from "@/lib/session/letters/queries/scans"
import { LARGEST_SCAN_MB } from "@/lib/session/letters/schema/scan"
import type { UnitForms } from "./unit-forms"

/** The words of the 答复函 that a form would make, or the correction of `reply`. Null for a form that cannot be read. */
export function letterPreview(
  { handling, merged, words }: UnitForms,
  typed: Typed,
  office: string,
  reply?: Reply,
): ReactNode {
  const input = replyInput.safeParse({ ...typed, assignmentId: handling.id }).data
  if (!input) return null
  const written = {
    ...input,
    text: textFor([handling, ...sharingReply(handling, merged, reply)], input.text),
    round: reply?.round ?? handling.replies.length + 1,
    unitName: reply?.unitName ?? handling.unitName,
    answeredOn: reply?.answeredOn ?? words.today,
    correctedOn: correctionDay(reply, input, words.today),
    replyClass: input.replyClass || null,
    promise: input.promise ? { text: input.promise, promisedBy: input.promisedBy } : null,
  }
  const paper = replyLetter(handling, written, office, {
    ...words,
    locale: DEFAULT_LOCALE,
    t: wordsFor(DEFAULT_LOCALE, "replies"),
  })
  return (
    <Card title={words.t("link.previewed")}>
      <article lang="zh-CN" className="font-serif leading-relaxed">
        <p className="m-0 border-seal border-b-2 text-center font-bold text-[1.2em] text-seal">{paper.issuer}</p>
        <p className="m-0 text-right">{paper.number}</p>
        <p className="my-3 text-center font-bold">{paper.title.join("")}</p>
        <p className="m-0">{paper.addressees + colonOf(DEFAULT_LOCALE)}</p>
        {[...paper.body.entries()].map(([at, { level, text }]) => (
          <p key={at} className={level > 0 ? "m-0 indent-[2em] font-sans font-semibold" : "m-0 indent-[2em]"}>
            {text}
          </p>
        ))}
        <p className="my-3 whitespace-pre-line text-right">{`${paper.issuer}\n${paper.date}`}</p>
        <p className="m-0 text-ink-2">{paper.contact}</p>
      </article>
    </Card>
  )
}

/** The scan of a reply as its unit attaches, replaces and removes it. */
export function scanForms(
  { merged, words, refused, typedFor }: UnitForms,
  reply: Reply,
  scan: AttachedScan | null,
): ReactNode {
  const t = wordsFor(words.locale, "letters")
  const { id, version } = replyVersion(reply)
  const form = `scan:${id}`
  const typed = typedFor(form)
  const mayChange = reply.result === null || !scan?.isRecord
  const attach = t(scan?.isRecord ? "scan.replace" : "scan.attach")
  const shared = mergedText(
    "scan",
    copiesOfReply(reply, merged).map((other) => other.handling),
    words,
  )
  const limitMb = LARGEST_SCAN_MB
  const tooBig = wordsFor(words.locale, "refusals")("upload_too_big", { limitMb })
  return (
    <div className="mb-2 flex flex-col gap-2">
      {scan ? <p className="m-0 text-ink-2">{t(scan.isRecord ? "scan.isRecord" : "scan.outdated")}</p> : null}
      {scan?.isRecord ? (
        <a href={`?reply=${id}&format=text`} className={LINK}>
          {t("scan.text")}
        </a>
      ) : null}
      {mayChange ? (
        <Fold title={attach} open={typed !== undefined}>
          <LinkForm name={form} withFiles>
            <Hidden values={{ form, id, version }} />
            <Upload
              required
              {...marksOf(typed && refused, "file")}
              accept=".pdf,application/pdf"
              label={t("scan.file")}
              hint={t("scan.lead", { limitMb })}
              limit={{ mb: limitMb, tooBig }}
            />
            {shared ? (
              <>
                <p className="m-0 mb-2 text-ink-2">{shared}</p>
                <Tick name="alone" isTicked={typed?.alone === "on"}>
                  {words.t("merged.alone")}
                </Tick>
              </>
            ) : null}
            <Send>{attach}</Send>
          </LinkForm>
        </Fold>
      ) : null}
      {mayChange && scan ? (
        <Fold title={t("scan.remove")}>
          <LinkForm name={`un${form}`}>
            <Hidden values={{ form: `un${form}`, id, version }} />
            <p className="m-0 mb-2 text-ink-2">{t("scan.removeLead")}</p>
            <Send>{t("scan.remove")}</Send>
          </LinkForm>
        </Fold>
      ) : null}
    </div>
  )
}
