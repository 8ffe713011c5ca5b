import { addMinutes } from "date-fns"
import { openChannels } from "@/lib/core/channels/queries"
import { causeAndWords } from "@/lib/core/channels/rules"
import { noteChannel } from "@/lib/core/channels/store"
import { takeBounce } from "@/lib/core/notices/store/settle"
import { SIGN_IN_CAUSES } from "@/lib/kernel/channels"
import { SIGN_IN_PAUSE } from "@/lib/platform/channels/answers/verdict"
import type { CalendarReply } from "@/lib/platform/channels/incoming"
import { readMailbox } from "@/lib/platform/channels/mailbox"
import { db } from "@/lib/platform/db"
import { reasonOf } from "@/lib/platform/log"
import { takeReply } from "./record-reply"

/** False if any of a mail's answers was not recorded. */
async function takeReplies(replies: readonly CalendarReply[], now: Date): Promise<boolean> {
  const taken: boolean[] = []
  for (const reply of replies) taken.push(await takeReply(reply, now))
  return taken.every(Boolean)
}

/** Reads bounces and replies from the office's mailbox, if it has one. Reading a mail twice changes nothing. A refused sign-in pauses it. */
export async function readOfficeMailbox(now: Date): Promise<void> {
  const settings = (await openChannels()).get("mailbox")
  if (!settings) return
  const pausedUntil = addMinutes(now, SIGN_IN_PAUSE)
  if (await db().channel.count({ where: { kind: "mailbox", pausedUntil: { gt: now, lte: pausedUntil } } })) return
  const fault = await readMailbox(settings, (mail) =>
    "bounce" in mail ? takeBounce(mail.bounce, now) : takeReplies(mail.replies, now),
  ).then(() => null, reasonOf)
  const isRefused = fault !== null && SIGN_IN_CAUSES.some((cause) => cause === causeAndWords(fault).cause)
  await noteChannel("mailbox", fault, now, isRefused ? pausedUntil : null)
}
