import type { ReactNode } from "react"
import { LINK } from "@/app/_link/parts"
import { PeopleFilter, peopleOptions } from "@/app/_link/people-filter"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { type FormName, PostForm } from "@/components/session/itinerary/post-form"
import { Badge } from "@/components/ui/badge"
import { optionsFor } from "@/components/ui/field-group"
import { Choice, Fold, Hidden, Line, LongText, Send, Tick, Upload } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { isOpen } from "@/lib/core/presence/rules/answer"
import { leaveWords, sinceWords } from "@/lib/core/presence/rules/leave-words"
import { partOf, scopeOf } from "@/lib/core/presence/rules/scope"
import { ANSWERS } from "@/lib/core/presence/schema"
import { LIST_ENDINGS } from "@/lib/kernel/sheets/list-files"
import { wordsFor } from "@/lib/platform/messages"
import type { OpenNotice } from "@/lib/session/unit-receipts/queries/open-notices"
import { awaitsConfirming, type Occasion, type ReplyMarks } from "@/lib/session/unit-receipts/queries/unit-page"
import type { headPageData } from "@/lib/session/unit-receipts/queries/units"
import { needsOfReply, replyText, unitTotals } from "@/lib/session/unit-receipts/rules/replies"
import type { ReplyLine, UnitMember } from "@/lib/session/unit-receipts/schema"
import { COUNTED_FIELDS, REPLY_FIELDS } from "@/lib/session/unit-receipts/schema"

/** `page`: the address of the unit's page. `forms`: what stands before the name of a form in its address. */
export type UnitPlace = { readonly page: string; readonly forms: string }
type Props = { at: UnitPlace; words: OwnWords }
const LONGEST = {
  reason: 500,
  substituteName: 50,
  substitutePost: 100,
  substitutePhone: 40,
  arrival: 40,
  plate: 20,
  remark: 200,
}

type FormProps = { at: UnitPlace; name: FormName; about?: string; fields: Record<string, string>; children: ReactNode }

const ReplyForm = ({ at, name, about, fields, children }: FormProps) => (
  <LinkForm name={about ? `${name} ${about}` : name} action={at.forms + name}>
    <Hidden values={fields} />
    {children}
  </LinkForm>
)

/** The receipt of one person. */
export function MemberForm({
  at,
  words,
  member: { id, reply },
  occasion: { asks },
  represented,
}: Props & { member: UnitMember; occasion: Occasion; represented: boolean }) {
  const t = wordsFor(words.locale, "unitReceipts")
  const lines = (...names: (keyof typeof LONGEST)[]) =>
    names.map((name) => (
      <Line key={name} name={name} label={t(`fields.${name}`)} value={reply?.[name] ?? ""} max={LONGEST[name]} />
    ))
  return (
    <ReplyForm at={at} name="unit-reply" about={id} fields={{ participationId: id }}>
      <Choice name="answer" label={t("fields.answer")} value={reply?.answer}>
        {optionsFor(
          ANSWERS.filter((answer) => represented || answer !== "SUBSTITUTE"),
          (answer) => t(`values.${answer}`),
        )}
      </Choice>
      {lines("reason")}
      {represented ? lines("substituteName", "substitutePost", "substitutePhone") : null}
      <div className="grid grid-cols-2 gap-x-3">
        {lines("arrival", "plate")}
        {COUNTED_FIELDS.filter((name) => name !== "nights" || asks.nights || reply?.nights).map((name) => (
          <Line
            key={name}
            digits
            name={name}
            label={t(`fields.${name}`)}
            value={String(reply?.[name] || "")}
            max={name === "nights" ? 2 : 1}
          />
        ))}
        {asks.diet || reply?.diet ? (
          <Choice optional name="diet" label={t("fields.diet")} value={reply?.diet}>
            <option value="">—</option>
            {optionsFor(["halal", "vegetarian"] as const, (diet) => t(`values.${diet}`))}
          </Choice>
        ) : null}
        <Tick name="wheelchair" isTicked={reply?.wheelchair}>
          {t("fields.wheelchair")}
        </Tick>
      </div>
      {lines("remark")}
      <Send>{t("save")}</Send>
    </ReplyForm>
  )
}

/** Sends lines that the liaison has seen. */
export const LinesForm = ({
  at,
  lines,
  label,
  source = "page",
}: {
  at: UnitPlace
  lines: readonly Partial<ReplyLine>[]
  label: string
  source?: "page" | "file"
}) => (
  <ReplyForm
    at={at}
    name="unit-replies"
    fields={{ source, lines: JSON.stringify(lines, (_, value) => value || undefined) }}
  >
    <Send>{label}</Send>
  </ReplyForm>
)

/** It is named like the form that confirms its lines, so that a pasted text is kept until then. */
export function UploadForm({ at, words, text }: Props & { text?: string }) {
  const t = wordsFor(words.locale, "unitReceipts")
  return (
    <LinkForm name="unit-replies" action={at.page} withFiles>
      <Upload name="file" label={t("file")} accept={LIST_ENDINGS} />
      <LongText isTable name="text" rows={4} label={wordsFor(words.locale, "import")("paste.instead")} value={text} />
      <Send>{t("preview")}</Send>
    </LinkForm>
  )
}

/** A unit's people. Of their own answers a liaison sees where they stand, not their reasons. */
export function MemberList({
  at,
  words,
  members,
  marks,
  hasFiles,
}: Props & { members: readonly UnitMember[]; marks: ReplyMarks; hasFiles: boolean }) {
  const t = wordsFor(words.locale, "unitReceipts")
  const silent = members
    .filter((member) => member.standing === "unanswered" || awaitsConfirming(member, marks))
    .slice(0, 500)
  const detailsOf = ({ id, post, reply, disputed }: UnitMember): string => {
    const { isBeforeMove, refusal } = marks.get(id) ?? {}
    // The badge says the answer, unless the two answers differ.
    const fields = REPLY_FIELDS.filter((field) => disputed || field !== "answer")
    return [
      (reply && replyText(reply, t, fields)) || post,
      refusal && words.t("decisionNote", { note: refusal }),
      isBeforeMove && words.notices("list.beforeMove"),
    ]
      .filter(Boolean)
      .join(" · ")
  }
  return (
    <>
      <p className="m-0">{t("summary", unitTotals(members))}</p>
      <p className="m-0 text-[0.9em] text-ink-2">{t("wholeEventHint")}</p>
      <Fold title={t("byFile")}>
        {hasFiles ? (
          <p className="m-0 flex justify-between">
            <a className={LINK} href={`${at.page}?format=xlsx`}>
              {t("download")}
            </a>
            <a className={LINK} href={`${at.page}?format=pdf`}>
              {t("onPaper")}
            </a>
          </p>
        ) : null}
        <UploadForm at={at} words={words} />
      </Fold>
      {members.map((member) => (
        <a
          key={member.id}
          href={`${at.page}?person=${member.id}`}
          className="block border-line-2 border-t pt-2 text-ink no-underline"
        >
          <span className="flex items-center justify-between gap-2">
            <b className="text-blue">{member.name}</b>
            <Badge
              tone={
                member.disputed
                  ? "seal"
                  : isOpen(member.standing) || awaitsConfirming(member, marks)
                    ? "amber"
                    : "neutral"
              }
            >
              {member.disputed ? t("disputed") : words.notices(`standing.${member.standing}`)}
            </Badge>
          </span>
          <span className="text-[0.9em] text-ink-2">{detailsOf(member)}</span>
        </a>
      ))}
      {silent.length > 0 ? (
        <LinesForm
          at={at}
          label={t("restAttend", { count: silent.length })}
          lines={silent.map(({ id, reply }) => ({
            ...(reply && needsOfReply(reply)),
            participationId: id,
            answer: "ATTEND",
          }))}
        />
      ) : null}
    </>
  )
}

/** Leave that waits for the head of a delegation. */
export function HeadPart({
  link,
  words,
  pageData: { event, led, requests },
}: {
  link: string
  words: OwnWords
  pageData: NonNullable<Awaited<ReturnType<typeof headPageData>>>
}) {
  const t = wordsFor(words.locale, "unitReceipts")
  return (
    <>
      <h2 className="m-0 font-semibold text-[1em]">
        {t("toEndorse")} · {requests.length}
      </h2>
      {requests.map((request) => {
        const part = partOf(scopeOf(request))
        return (
          <PostForm
            key={request.id}
            link={link}
            name="endorse"
            fields={{ presenceId: request.id }}
            className="rounded-md border border-amber bg-amber-soft p-3"
          >
            <Choice
              name="decision"
              label={[
                request.name,
                part
                  ? leaveWords(
                      part,
                      request.meeting?.title ?? "",
                      wordsFor(words.locale, "notices"),
                      event.zone,
                      words.locale,
                    )
                  : (sinceWords(request.beginsAt, words.notices, event.zone, words.locale) ?? t("wholeEvent")),
                request.reason,
              ].join(" · ")}
            >
              {optionsFor(["APPROVED", "REFUSED"] as const, (decision) => t(`endorse.${decision}`))}
            </Choice>
            <Line name="note" label={t("endorse.note")} value="" max={500} />
            <Send>{t("endorse.send")}</Send>
          </PostForm>
        )
      })}
      {led ? (
        <Fold title={t("name.approver")}>
          <PostForm link={link} name="name-approver" fields={{ unit: led.unit, role: "approver" }}>
            <PeopleFilter count={led.people.length} words={words}>
              <Choice optional name="participationId" label={t("roles.approver")} value={led.actingId}>
                <option value="">{t("nobody")}</option>
                {peopleOptions(led.people)}
              </Choice>
            </PeopleFilter>
            <Send>{t("save")}</Send>
          </PostForm>
        </Fold>
      ) : null}
    </>
  )
}

/** A notice about one meeting or one question that some of the unit have not answered. */
export function NoticeReplyForm({ at, words, notice: { id, title, body, silent } }: Props & { notice: OpenNotice }) {
  const t = wordsFor(words.locale, "unitReceipts")
  return (
    <Fold title={`${title} · ${t("totals.open")} ${silent.length}`}>
      <p className="mt-0 whitespace-pre-wrap">{body}</p>
      <ReplyForm at={at} name="notice-reply" about={id} fields={{ noticeId: id }}>
        <PeopleFilter count={silent.length} words={words}>
          <Choice name="participationId" label={t("fields.name")}>
            {peopleOptions(silent)}
            <option value="all">{t("allSilent")}</option>
          </Choice>
        </PeopleFilter>
        <Choice name="answer" label={t("fields.answer")}>
          {optionsFor(ANSWERS, (answer) => t(`values.${answer}`))}
        </Choice>
        {(["reason", "substituteName", "substitutePost"] as const).map((name) => (
          <Line key={name} name={name} label={t(`fields.${name}`)} value="" max={LONGEST[name]} />
        ))}
        <Send>{t("save")}</Send>
      </ReplyForm>
    </Fold>
  )
}
