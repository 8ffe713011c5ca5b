import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { ScanBox } from "@/app/(office)/_scans/scan-box"
import { FormDialog } from "@/components/ui/action-form"
import { FactList } from "@/components/ui/fact-list"
import { CheckField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { Panel } from "@/components/ui/panel"
import type { DeskPart, HandlingContext } from "@/lib/deputies/replies/queries/pages"
import { copiesOfReply, opinionsMissingIn, sharingReply } from "@/lib/deputies/replies/rules/merged"
import { replyVersion } from "@/lib/deputies/replies/rules/scan"
import { promiseFacts, replyFacts, reportFacts } from "@/lib/deputies/replies/rules/shown"
import { isOpenPromise, lastContact, promiseToRepeat } from "@/lib/deputies/replies/rules/state"
import { itemText, mergedText, type ReplyWords, replyTitle } from "@/lib/deputies/replies/rules/words"
import type { Handling, Rated, Reply, ReplyPromise } from "@/lib/deputies/replies/schema/handling"
import type { RowInput } from "@/lib/deputies/replies/schema/inputs"
import type { Outcome } from "@/lib/kernel/outcome"
import {
  carryPromiseAction,
  removePromiseReportAction,
  removeRatingAction,
  removeReplyAction,
  scanReplyAction,
} from "../actions"
import { PromiseActions } from "./promise-actions"
import { CarryDialog, ReportDialog } from "./promise-dialogs"
import { RatingDialog, ReplyDialog, type ReplyTarget } from "./reply-dialogs"
import { ChaseButtons } from "./supervision"

type Shown = { handling: Handling; today: string }

const Buttons = ({ children }: { children: ReactNode }) => (
  <div className="mt-3 flex flex-wrap gap-2 empty:hidden">{children}</div>
)

/** Removes what was entered by mistake, after asking. */
export function Removal({
  label,
  action,
  row,
}: {
  label: string
  action: (input: RowInput) => Promise<Outcome<unknown>>
  row: RowInput
}) {
  const t = useTranslations("replies")
  return (
    <FormDialog
      size="sm"
      tone="quiet"
      label={label}
      lead={t("removeLead")}
      submit={label}
      done={t("saved")}
      action={action}
      fixed={row}
    />
  )
}

/** Whom a new reply goes to, or the correction of `reply`. */
export function replyTarget({ handling, merged }: DeskPart, t: ReplyWords["t"], reply?: Reply): ReplyTarget {
  const { id, part, unitName } = handling
  const sharing = sharingReply(handling, merged, reply)
  return {
    handling: { id, part, unitName },
    sharing: sharing.map(({ id, item, replies }) => ({ id, item: itemText(item, t), number: replies[0]?.number })),
    earlier: reply ? null : promiseToRepeat(handling),
    contact: lastContact(handling),
    missing: reply ? [] : opinionsMissingIn([handling, ...sharing]),
  }
}

function RatingButtons({ handling, rated, today, ofReport }: Shown & { rated: Rated; ofReport?: boolean }) {
  const t = useTranslations("replies")
  const row = { assignmentId: handling.id, rowId: rated.id }
  return (
    <>
      <RatingDialog assignmentId={handling.id} rated={rated} today={today} ofReport={ofReport} />
      {rated.result ? <Removal label={t("rating.remove")} action={removeRatingAction} row={row} /> : null}
    </>
  )
}

type PartProps = { part: DeskPart; today: string }

function PromisePart({ part, promise, today, words }: PartProps & { promise: ReplyPromise; words: ReplyWords }) {
  const { handling } = part
  const { t } = words
  const { id: assignmentId, endedOn, item } = handling
  const { id, text, dueOn, carriedTo } = promise
  const given = { assignmentId, promise: { id, text, dueOn, carriedTo } }
  const last = endedOn === "" && !promise.isReplaced ? promise.reports.at(-1) : undefined
  return (
    <div className="mt-4 border-line border-t pt-4">
      <FactList rows={promiseFacts(promise, today, words)} />
      <Buttons>
        <PromiseActions parts={part.merged} handling={handling} promise={promise} today={today} />
        {promise.isReplaced ? null : <ChaseButtons size="sm" part={part} followUpId={promise.followUpId} />}
        {carriedTo && endedOn === "" && isOpenPromise(promise) ? (
          <>
            <CarryDialog {...given} year={carriedTo} />
            <FormDialog
              size="sm"
              tone="quiet"
              label={t("promise.uncarry")}
              lead={t("removeLead")}
              submit={t("promise.uncarry")}
              action={carryPromiseAction}
              fixed={{ assignmentId, rowId: id, year: item.year, dueOn }}
            />
          </>
        ) : null}
      </Buttons>
      {promise.reports.map((report) => (
        <div key={report.id} className="mt-3 border-line border-l-2 pl-3">
          <FactList rows={reportFacts(report, words)} />
          {report === last ? (
            <Buttons>
              <RatingButtons ofReport handling={handling} rated={report} today={today} />
              {report.result ? null : (
                <>
                  <ReportDialog {...given} today={today} report={report} />
                  <Removal
                    label={t("promise.removeReport")}
                    action={removePromiseReportAction}
                    row={{ assignmentId, rowId: report.id }}
                  />
                </>
              )}
            </Buttons>
          ) : null}
        </div>
      ))}
    </div>
  )
}

/** One reply with its rating, its promise and the reports on that. */
export function ReplyPanel({ part, reply, today, classes }: PartProps & HandlingContext & { reply: Reply }) {
  const t = useTranslations("replies")
  const words = { t, classes, locale: useLocale() }
  const { handling } = part
  const { id, endedOn } = handling
  const isOpinion = handling.part === "assisting"
  const isLatest = endedOn === "" && reply === handling.replies.at(-1)
  const shared = mergedText(
    "scan",
    copiesOfReply(reply, part.merged).map((other) => other.handling),
    words,
  )
  const letter = `/suggestions/handling/paper?reply=${reply.id}`
  const papers = (
    <>
      <FileLink size="sm" href={letter}>
        {t("letter.pdf")}
      </FileLink>
      <FileLink size="sm" href={`${letter}&format=docx`}>
        {t("letter.docx")}
      </FileLink>
    </>
  )
  return (
    <Panel padded title={replyTitle(reply, isOpinion, t)} actions={isOpinion || reply.text === "" ? null : papers}>
      <FactList rows={replyFacts(reply, isOpinion, words)} />
      {isOpinion ? null : (
        <ScanBox
          signed={replyVersion(reply)}
          textHref={`${letter}&format=text`}
          mayChange={endedOn === ""}
          action={scanReplyAction}
          fixed={{ assignmentId: id }}
        >
          {shared ? (
            <>
              <p className="m-0 text-ink-2">{shared}</p>
              <CheckField name="alone" label={t("merged.alone")} />
            </>
          ) : null}
        </ScanBox>
      )}
      {isLatest ? (
        <Buttons>
          {isOpinion ? null : <RatingButtons handling={handling} rated={reply} today={today} />}
          {reply.result === null || reply.text === "" ? (
            <ReplyDialog {...replyTarget(part, t, reply)} classes={classes} today={today} reply={reply} />
          ) : null}
          {reply.result ? null : (
            <Removal label={t("reply.remove")} action={removeReplyAction} row={{ assignmentId: id, rowId: reply.id }} />
          )}
        </Buttons>
      ) : null}
      {reply.promise ? <PromisePart part={part} promise={reply.promise} today={today} words={words} /> : null}
    </Panel>
  )
}
