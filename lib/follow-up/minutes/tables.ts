import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import {
  account,
  code,
  count,
  day,
  flag,
  id,
  inEvent,
  instant,
  label,
  leftOut,
  moment,
  named,
  of,
  perhaps,
  personal,
  prose,
  texts,
  whole,
} from "@/lib/kernel/tables/columns"
import { localTable, recordTable } from "@/lib/kernel/tables/table"
import { bulletinState } from "./schema/bulletin"
import { storedHead } from "./schema/minutes"
import { blockId, blockList } from "./schema/text"

export const minutesTables = {
  Minutes: recordTable(
    {
      ...inEvent,
      meetingId: of("Meeting"),
      head: prose(storedHead),
      authorIds: code(texts),
      submitted: flag,
      returnedFor: prose(),
      letterId: perhaps("Letter"),
      correctsId: perhaps("Letter"),
    },
    { unique: [["meetingId"], ["letterId"], ["correctsId"]], internal: "revision outline" },
  ),
  MinutesPart: recordTable(
    {
      id,
      minutesId: of("Minutes"),
      position: whole,
      title: prose(named),
      agendaTitle: prose(),
      blocks: prose(blockList),
      removed: flag,
    },
    { internal: "revision taken" },
  ),
  MinutesVersion: localTable(
    { id, partId: of("MinutesPart"), blocks: prose(blockList), byName: account() },
    { unique: [["partId", "number"]], internal: "number stint beganAt at restores" },
  ),
  MinutesDecision: recordTable(
    {
      id,
      partId: of("MinutesPart"),
      blockId: code(blockId),
      unit: label(),
      ownerId: leftOut(perhaps("Person")),
      ownerName: personal(),
      supervisorId: leftOut(perhaps("User")),
      supervisorName: account(),
      due: day(z.union([z.literal(""), calendarDay])),
      dueWords: prose(),
      itemId: leftOut(perhaps("FollowUpItem")),
    },
    { unique: [["partId", "blockId"], ["itemId"]] },
  ),
  BulletinRecorder: recordTable({ groupId: of("Group"), participationId: of("Participation") }, { key: ["groupId"] }),
  Bulletin: recordTable(
    {
      ...inEvent,
      groupId: perhaps("Group"),
      delegation: label(named),
      day: day(calendarDay),
      text: prose(),
      state: code(bulletinState),
      revision: whole,
      writerId: code(),
      writtenBy: personal(),
      writtenAt: instant,
      note: prose(),
      number: count,
      confirmedBy: personal(),
      confirmedAt: moment,
      enteredBy: account(),
    },
    {
      unique: [
        ["groupId", "day"],
        ["eventId", "number"],
      ],
    },
  ),
  Speech: recordTable(
    { id, participationId: of("Participation"), partId: perhaps("MinutesPart"), bulletinId: perhaps("Bulletin") },
    {
      unique: [
        ["partId", "participationId"],
        ["bulletinId", "participationId"],
      ],
    },
  ),
}
