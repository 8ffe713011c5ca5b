import {
  account,
  author,
  choice,
  flag,
  inEvent,
  instant,
  moment,
  once,
  perhaps,
  prose,
} from "@/lib/kernel/tables/columns"
import { localTable, recordTable } from "@/lib/kernel/tables/table"

export const noticeTables = {
  Notice: recordTable(
    {
      ...inEvent,
      kind: choice(["PUBLISHED", "EXPLICIT"]),
      versionId: perhaps("PlanVersion"),
      meetingId: perhaps("Meeting"),
      title: prose(),
      body: prose(),
      answerBy: moment,
      wantsAnswer: flag,
      asksAbout: choice(["EVENT", "MEETING", "NOTICE"]),
      ...author,
      createdAt: instant,
    },
    { internal: "chasedAt" },
  ),
  OutboxMessage: localTable(
    { payload: prose(), urgentBy: account() },
    {
      belongsTo: "office",
      unique: [["dedupeKey"]],
      internal: `id kind dedupeKey attempts nextTryAt lockedUntil sentAt failedAt lastError createdAt number channel
        fallback round paused isBulk orderKey takenAt unsureAt refusedAt byJob providerId deliveredAt readAt`,
    },
  ),
  HeardFact: localTable(
    { participationId: once("Participation"), value: prose(), toldBy: account() },
    { belongsTo: "office", internal: "id round part key createdAt copiedFor toldAt how" },
  ),
  HandMessage: localTable(
    { participationId: once("Participation"), words: prose(), via: prose(), calls: account(), toldBy: account() },
    {
      belongsTo: "office",
      key: ["key"],
      internal: "key round kind failure urgent due createdAt toldAt how",
    },
  ),
}
