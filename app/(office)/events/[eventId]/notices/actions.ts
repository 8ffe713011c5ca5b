"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { chooseChannelsInput } from "@/lib/core/channels/schema"
import { chooseChannels } from "@/lib/core/channels/store"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { correctLeavePeriod, correctListedPeriod } from "@/lib/core/leave/store/periods"
import {
  dryRunOf,
  enterAnswerInput,
  noticeInput,
  noticeSettingsInput,
  remindInput,
  replyDeadlineInput,
  retryMailInput,
  steerRoundInput,
} from "@/lib/core/notices/schema"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { changeReplyDeadline } from "@/lib/core/notices/store/change-deadline"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { retryMail } from "@/lib/core/notices/store/retry-mail"
import { dryRun, saveNoticeSettings, steerRound } from "@/lib/core/notices/store/rounds"
import { sendNotice, writeNotice } from "@/lib/core/notices/store/send"
import { correctPeriodInput, decideInput } from "@/lib/core/presence/schema"
import { accept } from "@/lib/kernel/outcome"
import { formAction, timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { clock } from "@/lib/platform/clock"
import { importUpload } from "@/lib/platform/upload"
import { inviteEverybody } from "@/lib/session/invitations/store/send"
import {
  draftLetterInput,
  editLetterInput,
  letterInput,
  signLetterInput,
  submitLetterInput,
} from "@/lib/session/letters/schema"
import { eventScanInput } from "@/lib/session/letters/schema/scan"
import { draftLetter, editLetter, sendLetter, signLetter, writeLetterNotice } from "@/lib/session/letters/store/letters"
import { scanLetter } from "@/lib/session/letters/store/scans"
import { submitLetter } from "@/lib/session/letters/store/submit"
import { templateInput } from "@/lib/session/tasks/schema"
import { encodedChainPreview } from "@/lib/session/unit-receipts/queries/chain"
import { encodedRepliesPreview } from "@/lib/session/unit-receipts/queries/import"
import {
  adoptRepliesInput,
  callInput,
  chainInput,
  endorseInput,
  repliesFileInput,
  settleReplyInput,
  unitAgentInput,
} from "@/lib/session/unit-receipts/schema"
import { endorseLeave, setUnitAgent } from "@/lib/session/unit-receipts/store/agents"
import { recordCall } from "@/lib/session/unit-receipts/store/calls"
import { adoptReplies, settleReply } from "@/lib/session/unit-receipts/store/replies"
import { importChain, importReplies } from "@/lib/workflows/editing/store/aside"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { findPreviewOfReply } from "@/lib/workflows/late-change/queries/offered"

const again = () => refresh()

export const sendNoticeAction = formAction(
  "notice.send",
  noticeInput,
  (actor, input) => sendNotice(actor, input, clock.now()),
  again,
)
export const enterAnswerAction = formAction(
  "receipt.enter",
  enterAnswerInput,
  async (actor, { recipientId, ...fields }) => {
    const entered = await editPlan(enterAnswer)(actor, recipientId, fields, clock.now())
    if (!entered.ok) return entered
    return accept({ ...entered.value, preview: await findPreviewOfReply(actor, entered.value, clock.now()) })
  },
  again,
)
export const decideAction = formAction(
  "presence.decide",
  decideInput,
  editPlan((actor, { presenceId, ...fields }) => decidePresence(actor, presenceId, fields, clock.now())),
  again,
)
export const correctLeavePeriodAction = formAction(
  "presence.correct_leave",
  correctPeriodInput,
  editPlan((actor, input) => correctLeavePeriod(actor, input, clock.now())),
  again,
)
export const correctListedPeriodAction = formAction(
  "presence.correct_listing",
  correctPeriodInput,
  editPlan((actor, input) => correctListedPeriod(actor, input, clock.now())),
  again,
)
export const remindAction = formAction(
  "notice.remind",
  remindInput,
  (actor, input) => remindOpen(actor, input.eventId, input.noticeId, clock.now(), input.exceptIds),
  again,
)
export const replyDeadlineAction = timedAction("notice.update", replyDeadlineInput, changeReplyDeadline, again)
export const retryMailAction = formAction(
  "mail.retry",
  retryMailInput,
  (actor, input) => retryMail(actor, input.eventId, input.messageId, clock.now()),
  again,
)

export const tryNoticeAction = timedAction("notice.check", noticeInput.extend(dryRunOf), (actor, input, now) =>
  dryRun((tx) => writeNotice(tx, actor, input, now), input.name),
)
export const steerRoundAction = timedAction("mail.update", steerRoundInput, steerRound, again)
export const noticeSettingsAction = timedAction("event.settings", noticeSettingsInput, saveNoticeSettings, again)
export const chooseChannelsAction = timedAction("channel.choose", chooseChannelsInput, chooseChannels, again)
export const inviteEverybodyAction = timedAction(
  "mail.send",
  templateInput,
  runAside("lib/session/invitations/store/send", { inviteEverybody }, { writes: true }),
  again,
)

export const unitAgentAction = timedAction("unit.liaison", unitAgentInput, setUnitAgent, again)
const previewFile = runAside("lib/session/unit-receipts/queries/import", { encodedRepliesPreview })
export const previewRepliesAction = timedAction("receipt.preview", repliesFileInput, (actor, input) =>
  importUpload(input.file, (file) => previewFile(actor, { ...input, file })),
)
const confirmReplies = runAside("lib/workflows/editing/store/aside", { importReplies }, { writes: true })
export const importRepliesAction = timedAction(
  "receipt.import",
  repliesFileInput.extend({ digest: z.string().length(64) }),
  (actor, input, now) => importUpload(input.file, (file) => confirmReplies(actor, { ...input, file }, now)),
  again,
)
const previewChain = runAside("lib/session/unit-receipts/queries/chain", { encodedChainPreview })
export const previewChainAction = timedAction("receipt.preview", chainInput, (actor, input) =>
  importUpload(input.file, (file) => previewChain(actor, { ...input, file })),
)
const confirmChain = runAside("lib/workflows/editing/store/aside", { importChain }, { writes: true })
export const importChainAction = timedAction(
  "receipt.import",
  chainInput.extend({ digest: z.string().length(64) }),
  (actor, input, now) => importUpload(input.file, (file) => confirmChain(actor, { ...input, file }, now)),
  again,
)
export const adoptRepliesAction = timedAction("receipt.check", adoptRepliesInput, editPlan(adoptReplies), again)
export const settleReplyAction = timedAction("receipt.check", settleReplyInput, editPlan(settleReply), again)
export const endorseLeaveAction = timedAction("leave.check", endorseInput, editPlan(endorseLeave), again)
export const recordCallAction = timedAction("receipt.call", callInput, editPlan(recordCall), again)

export const draftLetterAction = timedAction("letter.create", draftLetterInput, draftLetter, again)
export const editLetterAction = timedAction("letter.update", editLetterInput, editLetter, again)
export const submitLetterAction = timedAction("letter.submit", submitLetterInput, submitLetter, again)
export const signLetterAction = timedAction("letter.sign", signLetterInput, signLetter, again)
export const scanLetterAction = timedAction("letter.scan", eventScanInput, scanLetter, again)
export const sendLetterAction = timedAction("letter.send", letterInput, sendLetter, again)
export const tryLetterAction = timedAction("letter.check", letterInput.extend(dryRunOf), (actor, input, now) =>
  dryRun((tx) => writeLetterNotice(tx, actor, input, now), input.name),
)
