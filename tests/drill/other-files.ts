// Sound files of the kinds that have none among the fixtures of sheets, and what reads them.
import { readFileSync } from "node:fs"
import { writePretix } from "@/lib/core/venues/rules/exchange/write-pretix"
import { parseHall } from "@/lib/core/venues/rules/hall-check"
import { hallDescription } from "@/lib/core/venues/schema"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { readIncoming } from "@/lib/platform/channels/incoming"
import { wordsFor } from "@/lib/platform/messages"
import { writeZip } from "@/lib/platform/xlsx/zip-write"
import { SHIPPED_TEMPLATES } from "@/lib/session/tasks/data/templates"
import { TEMPLATE_COLUMNS } from "@/lib/session/tasks/rules/template-table"
import type { UnitMember } from "@/lib/session/unit-receipts/schema"
import { readEventFile } from "@/lib/workflows/event-file/queries/unpack"
import { PACKED_NAME } from "@/lib/workflows/event-file/schema/file"
import { calendar, entry } from "../support/calendar"
import { readRecords } from "../support/imports/lists/attendance"
import { readReceipts } from "../support/imports/lists/receipts"
import { readHistory } from "../support/imports/lists/seat-history"
import { readTemplate } from "../support/imports/lists/task-templates"
import { person } from "../support/plain"

const lines = (...texts: string[]): Buffer => Buffer.from(texts.join("\r\n"))
const t = wordsFor("zh-CN", "unitReceipts")
const participants = ["李龚", "王伟"].map((name) => person(name, { name, category: "OBSERVER" }))
const members = participants.map(
  (own): UnitMember => ({ ...own, units: [], standing: "unanswered", presenceId: "", reply: null, disputed: false }),
)
const event = readFileSync("tests/fixtures/frozen/event-1.json")
const hall = readFileSync("prisma/sample/county-session/banquet-hall.json")

export const OTHER_FILES = Object.entries({
  "calendar.ics": calendar(
    ...entry(
      "UID:a",
      "SUMMARY:例会",
      "DTSTART;TZID=Asia/Shanghai:20270112T090000",
      "DURATION:PT1H",
      "RRULE:FREQ=DAILY;COUNT=9",
    ),
  ),
  "attendance.csv": lines(
    "姓名,单位,日期,会议,类别,到会情况,是否批准,事由,请假日期",
    "李龚,城关镇,2027-01-12,第一次全体会议,全体会议,请假,是,住院,2027-01-10",
    "王伟,南坪镇,2027年1月12日,第一次全体会议,全体会议,迟到10分钟,,,",
  ),
  "template.csv": lines(TEMPLATE_COLUMNS.join(","), SHIPPED_TEMPLATES.座谈会.trim().replaceAll("|", ",")),
  "replies.csv": lines(
    (["name", "answer", "reason", "nights", "diet"] as const).map((field) => t(`fields.${field}`)).join(","),
    "李龚,参加,,2,回民",
    "王伟,不参加,出差,,",
  ),
  "seat-history.csv": lines("姓名,会次,排,总排数,离中心", "李龚,第一次会议,第3排,12,2", "王伟,2,12,12,0"),
  "event.json": event,
  "event.zip": writeZip([{ name: PACKED_NAME, text: event }]),
  "hall.json": hall,
  "pretix.json": Buffer.from(JSON.stringify(writePretix(hallDescription.parse(JSON.parse(String(hall)))))),
  "bounce.eml": lines(
    ...["Content-Type: multipart/report; report-type=delivery-status; boundary=b", ""],
    ...["--b", "Content-Type: message/delivery-status", "", "Action: failed", "Status: 5.1.1"],
    ...["--b", "Content-Type: text/rfc822-headers", "", "Message-ID: <a@example.cn>", "--b--"],
  ),
  "reply.eml": lines(
    ...["Content-Type: text/calendar; method=REPLY; charset=utf-8", "", "BEGIN:VCALENDAR", "METHOD:REPLY"],
    ...entry("UID:a", "SEQUENCE:1", "COMMENT:出差", "ATTENDEE;PARTSTAT=DECLINED:mailto:a@example.cn"),
    "END:VCALENDAR",
  ),
}).map(([name, bytes]) => ({ name, bytes: new Uint8Array(bytes) }))

const readsEvent = (bytes: Uint8Array) => readEventFile(bytes, "page").ok
const readsHall = (bytes: Uint8Array) => parseHall(Buffer.from(bytes).toString()).ok
const readsMail = async (bytes: Uint8Array) => (await readIncoming(bytes)) !== null

/** For each file that is no table: whether its reader takes these bytes. */
export const TEXT_READERS: Readonly<Record<string, (bytes: Uint8Array) => boolean | Promise<boolean>>> = {
  "event.json": readsEvent,
  "event.zip": readsEvent,
  "hall.json": readsHall,
  "pretix.json": readsHall,
  "bounce.eml": readsMail,
  "reply.eml": readsMail,
}

/** A list of too many rows is refused, and that is no failure of its reader. */
function finds(read: () => readonly unknown[]): boolean {
  try {
    return read().length > 0
  } catch (error) {
    if (error instanceof Error && error.message.startsWith("too_many_")) return false
    throw error
  }
}

/** Gives sheets to the importers of these files. By the name of the file: whether its importer found something. */
export function importOthers(tables: readonly Table[]): Record<string, boolean> {
  return {
    "attendance.csv": finds(() => readRecords([...tables]).writes.records),
    "template.csv": finds(() => readTemplate(tables).writes.rows),
    "replies.csv": finds(() => readReceipts(tables, { members }).writes),
    "seat-history.csv": finds(() => readHistory(tables, { participants }).writes),
  }
}
