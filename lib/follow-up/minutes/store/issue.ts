import type { z } from "zod"
import { mayCheckVersion } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import { admitChecker } from "@/lib/core/events/store/checker"
import { maySendNotices } from "@/lib/core/notices/policy"
import { audience } from "@/lib/core/notices/schema"
import { writeNotice } from "@/lib/core/notices/store/send"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { officialDate } from "@/lib/kernel/official/dates"
import { checkGaps } from "@/lib/kernel/official/gaps"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { dayOf } from "@/lib/kernel/zoned"
import { letterRecipients, plannedParts } from "@/lib/session/letters/rules/draft"
import { letterContent } from "@/lib/session/letters/schema"
import { type LetterPaper, minutesFormat } from "@/lib/session/letters/schema/paper"
import { checkPrintable, takeNumber } from "@/lib/session/letters/store/signing"
import { mayWriteMinutes } from "../policy"
import { paperGapsOf } from "../queries/gaps"
import type { MinutesPageData } from "../queries/minutes"
import { gapsOf } from "../rules/gaps"
import { minutesPaper } from "../rules/paper"
import type { issueInput, signInput, stepInput } from "../schema/minutes"
import { checkCorrection, noteCorrection, noteOpening, sendCorrection } from "./correction"
import { handOverDecisions } from "./decisions"
import { type InMinutes, inMinutes, unsign } from "./open"
import { writeSpeeches } from "./speeches"

/** A message has so many characters of the text. Its PDF has all. */
const IN_MESSAGE = 3000

export const maySign = (actor: Actor, membership: Membership): boolean => mayCheckVersion(actor, membership, [])

const contentOf = ({ written: { head }, meeting, ground, correction }: MinutesPageData) =>
  letterContent.parse({
    ...pick(head, ["title", "issuer", "series"]),
    kind: "minutes",
    format: "full",
    meetingId: meeting.id,
    planned: plannedParts(ground, meeting.id),
    correction,
    tellsPolls: true,
  })

/** Those whom the meeting was for, whether they came or not, as participation ids. */
export const readersOf = (pageData: MinutesPageData): string[] => letterRecipients(contentOf(pageData), pageData.ground)

type Stage = Partial<Pick<InMinutes["row"], "submitted" | "returnedFor" | "letterId" | "correctsId">>
const writeStage = ({ tx, row }: InMinutes, data: Stage) =>
  tx.minutes.update({ where: { id: row.id }, data: { ...data, outline: { increment: 1 } } })

/**
 * 签发, by somebody who wrote none of it, of the text that they have read. A correction keeps its number, and is sent by its signature.
 * Refusals: letter_own, changed_meanwhile, `gapsOf`, `checkCorrection`, `checkGaps`, and those of signing.ts.
 */
export const signMinutes = (
  actor: Actor,
  { meetingId, revision, serial, acceptedGaps }: z.output<typeof signInput>,
  now: Date,
) =>
  inMinutes(actor, meetingId, now, maySign, async (pageData) => {
    const { tx, row, event, written, stage, isStale, issued } = pageData
    if (row.authorIds.includes(actorId(actor))) return refuse({ code: "letter_own" })
    if (stage === "issued") return refuse({ code: "minutes_issued" })
    if (row.revision !== revision || (stage === "signed" && !isStale)) return refuse({ code: "changed_meanwhile" })
    const [gap] = gapsOf(written)
    if (gap) return refuse(gap)
    const explained = issued ? checkCorrection(pageData, pageData.correction?.reason) : accept(null)
    if (!explained.ok) return explained
    const ticked = checkGaps(paperGapsOf(pageData).toSign, acceptedGaps)
    if (!ticked.ok) return ticked
    const known = { series: written.head.series, number: row.letter?.number ?? "" }
    const number = issued ? accept(issued.number) : await takeNumber(tx, known, serial, dayOf(now, event.zone))
    if (!number.ok) return number
    const signature = { number: number.value, signedBy: actor.name }
    const paper = minutesFormat.freeze(minutesPaper(written, { ...signature, date: officialDate(now, event.zone) }))
    const printable = checkPrintable(paper)
    if (!printable.ok) return printable
    const data = { ...signature, signedAt: now, paper, content: contentOf(pageData), authorIds: row.authorIds }
    const letter = row.letter
      ? await tx.letter.update({ where: { id: row.letter.id }, data, select: { id: true } })
      : await tx.letter.create({ data: { ...data, eventId: event.id }, select: { id: true } })
    await writeStage(pageData, { letterId: letter.id, submitted: false, returnedFor: "" })
    await pageData.audit("sign", { after: { number: number.value } })
    return issued ? sendSigned({ ...pageData, paper, isStale: false }, actor, now) : accept(null)
  })

function inMessage(whole: string): string {
  const text = [...whole]
  return text.slice(0, IN_MESSAGE).join("") + (text.length > IN_MESSAGE ? "……（全文见纪要原件）" : "")
}

/** Returns the id of the notice. */
async function sendWhole(pageData: InMinutes, actor: Actor, paper: LetterPaper, now: Date): Promise<Outcome<string>> {
  const notice = {
    eventId: pageData.event.id,
    title: `${paper.title.join("")}（${paper.number}）`,
    body: inMessage(paper.body.map((line) => line.text).join("\n")),
    gist: paper.title.join(""),
    answerBy: null,
    wantsAnswer: false,
    meetingId: pageData.meeting.id,
    asksAbout: "NOTICE" as const,
    audience: { ...audience.parse({}), participationIds: readersOf(pageData) },
    letterId: pageData.row.letter?.id,
  }
  const sent = await writeNotice(pageData.tx, actor, notice, now)
  return sent.ok ? accept(sent.value.noticeId) : sent
}

async function sendSigned(pageData: InMinutes, actor: Actor, now: Date): Promise<Outcome<null>> {
  const { tx, row, written, paper, issued } = pageData
  if (!row.letter || !paper) return refuse({ code: "letter_unsigned" })
  const [gap] = gapsOf(written)
  if (gap || pageData.isStale) return refuse(gap ?? { code: "minutes_stale" })
  const handedOver = await handOverDecisions(pageData, actor, paper.number, now)
  if (!handedOver.ok) return handedOver
  const sent = issued
    ? accept(await sendCorrection(pageData, actor, { issued, paper, readers: readersOf(pageData), inMessage }, now))
    : await sendWhole(pageData, actor, paper, now)
  if (!sent.ok) return sent
  await tx.letter.update({ where: { id: row.letter.id }, data: { noticeId: sent.value }, select: { id: true } })
  // The list may have gained people since their names were typed.
  for (const { id: partId, blocks } of written.items)
    await writeSpeeches(
      tx,
      { partId },
      blocks.map((block) => block.text),
      pageData.speakers,
    )
  await writeStage(pageData, {})
  await pageData.audit("send", { after: { number: paper.number } })
  return accept(null)
}

/**
 * Sends signed minutes with their PDF to those whom the meeting was for, and hands their decisions to the follow-up. Refusals:
 * minutes_issued, letter_unsigned, minutes_stale, `gapsOf`, `checkGaps`, and those of `writeNotice` and `handOverDecisions`.
 */
export const issueMinutes = (
  actor: Actor,
  { meetingId, revision, acceptedGaps }: z.output<typeof issueInput>,
  now: Date,
) =>
  inMinutes(actor, meetingId, now, maySendNotices, async (pageData) => {
    if (pageData.stage === "issued") return refuse({ code: "minutes_issued" })
    if (pageData.paper && pageData.row.revision !== revision) return refuse({ code: "changed_meanwhile" })
    const ticked = checkGaps(pageData.paper ? paperGapsOf(pageData).toSend : [], acceptedGaps)
    return ticked.ok ? sendSigned(pageData, actor, now) : ticked
  })

/** What a step writes. Null: the minutes are there already. */
function stageAfter(
  { row, stage, written, isAsIssued }: InMinutes,
  input: z.output<typeof stepInput>,
): Outcome<Stage | null> {
  if (input.step === "correct") return accept(stage === "issued" ? { correctsId: row.letterId, letterId: null } : null)
  if (stage === "issued") return input.step === "dropCorrection" ? accept(null) : refuse({ code: "minutes_issued" })
  if (input.step === "return") return accept({ submitted: false, returnedFor: input.note })
  if (input.step === "reopen") return accept(stage === "draft" ? null : { submitted: false })
  if (input.step === "dropCorrection")
    return isAsIssued
      ? accept({ letterId: row.correctsId, correctsId: null, submitted: false, returnedFor: "" })
      : refuse({ code: "minutes_corrected" })
  const [gap] = gapsOf(written)
  if (gap) return refuse(gap)
  return accept(stage === "draft" ? { submitted: true, returnedFor: "" } : null)
}

async function submitCorrection(
  pageData: InMinutes,
  { name: by }: Actor,
  { reason = "" }: { reason?: string },
): Promise<Outcome<null>> {
  const explained = checkCorrection(pageData, reason)
  if (!explained.ok) return explained
  const letterId = await noteCorrection(pageData, contentOf({ ...pageData, correction: { by, reason, toAll: true } }))
  await writeStage(pageData, { letterId, submitted: true, returnedFor: "" })
  await pageData.audit("submit", { after: { reason } })
  return accept(null)
}

/**
 * `submit` puts minutes before those who sign, who may `return` them. `reopen` takes them back, with their signature. `correct` opens
 * issued minutes for a paper that replaces them, and `dropCorrection` takes that back while the text is as it was. `remove` deletes
 * minutes that were never issued. Refusals: minutes_issued, minutes_corrected, minutes_no_signer, `gapsOf` and `checkCorrection`.
 */
export const stepMinutes = (actor: Actor, input: z.output<typeof stepInput>, now: Date) =>
  inMinutes(actor, input.meetingId, now, input.step === "return" ? maySign : mayWriteMinutes, async (pageData) => {
    const { tx, row, stage } = pageData
    const dropUnsent = () => tx.letter.deleteMany({ where: { id: row.letterId ?? "", noticeId: null } })
    if (input.step === "remove") {
      if (stage === "issued" || row.correctsId) return refuse({ code: "minutes_issued" })
      await tx.minutes.delete({ where: { id: row.id } })
      await dropUnsent()
      await pageData.audit("delete")
      return accept(null)
    }
    const next = stageAfter(pageData, input)
    if (!next.ok) return next
    if (!next.value) return accept(null)
    const admitted =
      input.step === "submit" ? await admitChecker(tx, actor, pageData.event.id, input.signerId, row.authorIds) : null
    if (admitted && !admitted.ok) return refuse({ code: "minutes_no_signer" })
    if (input.step === "submit" && pageData.issued) return submitCorrection(pageData, actor, input)
    if (input.step === "return" || input.step === "reopen") await unsign(tx, row)
    if (input.step === "correct") await noteOpening(pageData)
    if (input.step === "dropCorrection") await dropUnsent()
    await writeStage(pageData, next.value)
    await pageData.audit(input.step === "dropCorrection" ? "drop_correction" : input.step)
    return accept(null)
  })
