import { z } from "zod"
import {
  account,
  author,
  code,
  flag,
  frozen,
  id,
  inEvent,
  instant,
  leftOut,
  moment,
  of,
  once,
  prose,
  someText,
  texts,
  whole,
} from "@/lib/kernel/tables/columns"
import { localTable, recordTable } from "@/lib/kernel/tables/table"
import { changesFormat } from "./schema/itinerary"
import { planFormat } from "./schema/plan"

export const itineraryTables = {
  PlanVersion: recordTable(
    {
      ...inEvent,
      number: code(z.int32().min(1)),
      status: code(z.literal("PUBLISHED")),
      draftRevision: whole,
      note: prose(),
      ...author,
      proposedAt: instant,
      checkerId: code(someText),
      checkerName: account(someText),
      checkedAt: moment,
      publishedAt: instant,
      snapshot: prose(frozen(planFormat)),
      meetingIds: code(texts),
      urgent: flag,
      returnReason: leftOut(prose()),
    },
    {
      unique: [["eventId", "number"]],
      internal: "publisherId snapshotStamp lateChangeIds coAuthorIds heldBack",
      inFile: "status = 'PUBLISHED'",
    },
  ),
  RevisedEntry: localTable(
    {
      eventId: of("Event"),
      participationId: once("Participation"),
      meetingId: once("Meeting"),
      title: prose(),
    },
    { key: ["participationId", "meetingId"], internal: "startsAt endsAt revision" },
  ),
  /** A person's copy of a notice. It is declared here because it holds the changes of their itinerary. */
  NoticeRecipient: recordTable(
    {
      id,
      noticeId: of("Notice"),
      participationId: of("Participation"),
      changes: prose(frozen(changesFormat)),
      readAt: moment,
      mailedAt: moment,
    },
    {
      unique: [["noticeId", "participationId"]],
      internal: "toldWithId",
    },
  ),
}
