"use server"

import { refresh } from "next/cache"
import { chooseChannelsAsk } from "@/lib/core/channels/schema"
import { chooseChannels } from "@/lib/core/channels/store"
import {
  dryRunOf,
  enterAnswerAsk,
  noticeInput,
  noticeSettingsAsk,
  remindAsk,
  retryMailAsk,
  steerRoundAsk,
} from "@/lib/core/notices/schema"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { decidePresence } from "@/lib/core/notices/store/decide"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { retryMail } from "@/lib/core/notices/store/retry-mail"
import { dryRun, saveNoticeSettings, steerRound } from "@/lib/core/notices/store/rounds"
import { sendNotice, writeNotice } from "@/lib/core/notices/store/send"
import { decideAsk } from "@/lib/core/presence/schema"
import { formAction, timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { inviteEverybody } from "@/lib/session/invitations/store/send"
import { draftLetterAsk, editLetterAsk, letterAsk, signLetterAsk } from "@/lib/session/letters/schema"
import { draftLetter, editLetter, sendLetter, signLetter, writeLetterNotice } from "@/lib/session/letters/store/letters"
import { templateAsk } from "@/lib/session/tasks/schema"
import { previewUpload } from "@/lib/session/unit-receipts/queries/units"
import {
  callAsk,
  endorseAsk,
  repliesAsk,
  repliesFileAsk,
  settleReplyAsk,
  unitAgentAsk,
} from "@/lib/session/unit-receipts/schema"
import { endorseLeave, setUnitAgent } from "@/lib/session/unit-receipts/store/agents"
import { recordCall } from "@/lib/session/unit-receipts/store/chase"
import { settleReply, takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { tryPublishing } from "@/lib/workflows/publishing/store/publish"

const again = () => refresh()

export const sendNoticeAction = formAction(
  "notice.send",
  noticeInput,
  (actor, ask) => sendNotice(actor, ask, clock.now()),
  again,
)
export const enterAnswerAction = formAction(
  "receipt.enter",
  enterAnswerAsk,
  (actor, { recipientId, ...fields }) => enterAnswer(actor, recipientId, fields, clock.now()),
  again,
)
export const decideAction = formAction(
  "presence.decide",
  decideAsk,
  (actor, { presenceId, ...fields }) => decidePresence(actor, presenceId, fields, clock.now()),
  again,
)
export const remindAction = formAction(
  "notice.remind",
  remindAsk,
  (actor, ask) => remindOpen(actor, ask.eventId, ask.noticeId, clock.now()),
  again,
)
export const retryMailAction = formAction(
  "mail.retry",
  retryMailAsk,
  (actor, ask) => retryMail(actor, ask.eventId, ask.messageId, clock.now()),
  again,
)

export const tryNoticeAction = timedAction("notice.check", noticeInput.extend(dryRunOf), (actor, ask, now) =>
  dryRun((tx) => writeNotice(tx, actor, ask, now), ask.name),
)
export const tryPublishingAction = timedAction(
  "version.check",
  templateAsk.extend(dryRunOf),
  runAside("lib/workflows/publishing/store/publish", { tryPublishing }),
)
export const steerRoundAction = timedAction("mail.update", steerRoundAsk, steerRound, again)
export const noticeSettingsAction = timedAction("event.settings", noticeSettingsAsk, saveNoticeSettings, again)
export const chooseChannelsAction = timedAction("channel.choose", chooseChannelsAsk, chooseChannels, again)
export const inviteEverybodyAction = timedAction(
  "mail.send",
  templateAsk,
  runAside("lib/session/invitations/store/send", { inviteEverybody }, { writes: true }),
  again,
)

export const unitAgentAction = timedAction("unit.liaison", unitAgentAsk, setUnitAgent, again)
export const previewRepliesAction = timedAction("receipt.import", repliesFileAsk, async (actor, { eventId, file }) =>
  previewUpload(actor, eventId, file, await currentLocale()),
)
export const takeRepliesAction = timedAction("receipt.update", repliesAsk, takeReplies, again)
export const settleReplyAction = timedAction("receipt.check", settleReplyAsk, settleReply, again)
export const endorseLeaveAction = timedAction("leave.check", endorseAsk, endorseLeave, again)
export const recordCallAction = timedAction("receipt.call", callAsk, recordCall, again)

export const draftLetterAction = timedAction("letter.create", draftLetterAsk, draftLetter, again)
export const editLetterAction = timedAction("letter.update", editLetterAsk, editLetter, again)
export const signLetterAction = timedAction("letter.sign", signLetterAsk, signLetter, again)
export const sendLetterAction = timedAction("letter.send", letterAsk, sendLetter, again)
export const tryLetterAction = timedAction("letter.check", letterAsk.extend(dryRunOf), (actor, ask, now) =>
  dryRun((tx) => writeLetterNotice(tx, actor, ask, now), ask.name),
)
