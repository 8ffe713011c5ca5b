import { LINK } from "@/app/_link/parts"
import { PeopleFilter, peopleOptions } from "@/app/_link/people-filter"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { Badge } from "@/components/ui/badge"
import { optionsFor } from "@/components/ui/field-group"
import { Choice, Fold, Line, LongText, Send, Tick, Upload } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { isOpen, mayBeRepresented } from "@/lib/core/presence/rules/answer"
import { leaveWords } from "@/lib/core/presence/rules/leave-words"
import { partOf, scopeOf } from "@/lib/core/presence/rules/scope"
import { ANSWERS } from "@/lib/core/presence/schema"
import { LIST_ENDINGS } from "@/lib/kernel/sheets/list-files"
import { wordsFor } from "@/lib/platform/messages"
import type { OpenNotice } from "@/lib/session/unit-receipts/queries/open-notices"
import type { headPageData } from "@/lib/session/unit-receipts/queries/units"
import { needsOfReply, replyText, unitTotals } from "@/lib/session/unit-receipts/rules/replies"
import type { ReplyLine, UnitMember } from "@/lib/session/unit-receipts/schema"
import { COUNTED_FIELDS } from "@/lib/session/unit-receipts/schema"

type Props = { link: string; words: OwnWords }
const LONGEST = {
  reason: 500,
  substituteName: 50,
  substitutePost: 100,
  substitutePhone: 40,
  arrival: 40,
  plate: 20,
  remark: 200,
}

/** The receipt of one person. */
export function MemberForm({ link, words, member: { id, category, reply } }: Props & { member: UnitMember }) {
  const t = wordsFor(words.locale, "unitReceipts")
  const represented = mayBeRepresented(category)
  const lines = (...names: (keyof typeof LONGEST)[]) =>
    names.map((name) => (
      <Line key={name} name={name} label={t(`fields.${name}`)} value={reply?.[name] ?? ""} max={LONGEST[name]} />
    ))
  return (
    <PostForm link={link} name="unit-reply" fields={{ participationId: id }}>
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
        {COUNTED_FIELDS.map((name) => (
          <Line
            key={name}
            digits
            name={name}
            label={t(`fields.${name}`)}
            value={String(reply?.[name] || "")}
            max={name === "nights" ? 2 : 1}
          />
        ))}
        <Choice optional name="diet" label={t("fields.diet")} value={reply?.diet}>
          <option value="">—</option>
          {optionsFor(["halal", "vegetarian"] as const, (diet) => t(`values.${diet}`))}
        </Choice>
        <Tick name="wheelchair" isTicked={reply?.wheelchair}>
          {t("fields.wheelchair")}
        </Tick>
      </div>
      {lines("remark")}
      <Send>{t("save")}</Send>
    </PostForm>
  )
}

/** Sends lines that the liaison has seen. */
export const LinesForm = ({
  link,
  lines,
  label,
}: {
  link: string
  lines: readonly Partial<ReplyLine>[]
  label: string
}) => (
  <PostForm link={link} name="unit-replies" fields={{ lines: JSON.stringify(lines, (_, value) => value || undefined) }}>
    <Send>{label}</Send>
  </PostForm>
)

/** It is named like the form that confirms its lines, so that a pasted text is kept until then. */
export function UploadForm({ link, words, text }: Props & { text?: string }) {
  const t = wordsFor(words.locale, "unitReceipts")
  return (
    <LinkForm name="unit-replies" action={`/p/${link}/unit`} withFiles>
      <Upload name="file" label={t("file")} accept={LIST_ENDINGS} />
      <LongText isTable name="text" rows={4} label={wordsFor(words.locale, "import")("paste.instead")} value={text} />
      <Send>{t("preview")}</Send>
    </LinkForm>
  )
}

/** A unit's people. Of their own answers a liaison sees where they stand, not their reasons. */
export function MemberList({ link, words, members }: Props & { members: readonly UnitMember[] }) {
  const t = wordsFor(words.locale, "unitReceipts")
  const silent = members.filter(({ standing }) => standing === "unanswered").slice(0, 500)
  return (
    <>
      <p className="m-0">{t("summary", unitTotals(members))}</p>
      <p className="m-0 text-[0.9em] text-ink-2">{t("wholeEventHint")}</p>
      <Fold title={t("byFile")}>
        <p className="m-0 flex justify-between">
          <a className={LINK} href={`/p/${link}/unit?format=xlsx`}>
            {t("download")}
          </a>
          <a className={LINK} href={`/p/${link}/unit?format=pdf`}>
            {t("onPaper")}
          </a>
        </p>
        <UploadForm link={link} words={words} />
      </Fold>
      {members.map(({ id, name, post, standing, reply, disputed }) => (
        <a
          key={id}
          href={`/p/${link}/unit?person=${id}`}
          className="block border-line-2 border-t pt-2 text-ink no-underline"
        >
          <span className="flex items-center justify-between gap-2">
            <b className="text-blue">{name}</b>
            <Badge tone={disputed ? "seal" : isOpen(standing) ? "amber" : "neutral"}>
              {disputed ? t("disputed") : wordsFor(words.locale, "notices")(`standing.${standing}`)}
            </Badge>
          </span>
          <span className="text-[0.9em] text-ink-2">{reply ? replyText(reply, t) : post}</span>
        </a>
      ))}
      {silent.length > 0 ? (
        <LinesForm
          link={link}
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
}: Props & { pageData: NonNullable<Awaited<ReturnType<typeof headPageData>>> }) {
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
                  : t("wholeEvent"),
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
export function NoticeReplyForm({ link, words, notice: { id, title, silent } }: Props & { notice: OpenNotice }) {
  const t = wordsFor(words.locale, "unitReceipts")
  return (
    <Fold title={`${title} · ${t("totals.open")} ${silent.length}`}>
      <PostForm link={link} name="notice-reply" fields={{ noticeId: id }}>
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
      </PostForm>
    </Fold>
  )
}
