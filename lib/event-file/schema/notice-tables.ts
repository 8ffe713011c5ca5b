import { z } from "zod"
import { PERSONAL_CHANNELS } from "@/lib/kernel/channels"
import { letterContent } from "@/lib/letters/schema"
import { paperFormat } from "@/lib/letters/schema/paper"
import { AGENT_ROLES, callResult, unitReply } from "@/lib/units/schema"
import {
  author,
  binary,
  flag,
  frozen,
  id,
  inEvent,
  instant,
  moment,
  named,
  of,
  perhaps,
  rows,
  text,
  texts,
} from "./columns"

/** What follows a notice: channels, units, calls and letters. */
export const NOTICE_TABLES = {
  ChannelChoice: rows({
    participationId: of("Participation"),
    channels: z.array(z.enum(PERSONAL_CHANNELS)).max(PERSONAL_CHANNELS.length),
  }),
  UnitAgent: rows({
    eventId: of("Event"),
    unit: named,
    role: z.enum(AGENT_ROLES),
    participationId: of("Participation"),
  }),
  UnitReply: rows({
    participationId: of("Participation"),
    content: unitReply,
    authorName: text,
    at: instant,
    presenceId: text,
    yieldsToId: text,
    adopted: flag,
  }),
  PhoneCall: rows({
    id,
    recipientId: of("NoticeRecipient"),
    result: callResult,
    note: text,
    nextAt: moment,
    ...author,
    at: instant,
  }),
  Letter: rows({
    ...inEvent,
    content: letterContent,
    authorIds: texts,
    number: text,
    signedBy: text,
    signedAt: moment,
    paper: frozen(paperFormat).nullable(),
    noticeId: perhaps("Notice"),
  }),
  LetterFile: rows({ id, letterId: of("Letter"), name: named, bytes: binary }),
}
