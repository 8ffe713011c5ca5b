import Ajv from "ajv"
import addFormats from "ajv-formats"
import ical from "node-ical"
import { expect, test } from "vitest"
import { validateXML } from "xmllint-wasm"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { outgoingOf } from "@/lib/session/itineraries/rules/outgoing"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import {
  EXPORT_COLUMNS,
  type ExportWords,
  exportText,
  scheduleSheet,
} from "@/lib/session/itineraries/templates/exports"
import { conferencePlan, session } from "@/tests/support/conference-plan"
import { foreignFile, testWith } from "@/tests/support/foreign-data"
import { CHINESE_COMPANY, LONDON, pretendProfile } from "@/tests/support/office-profile"

const WORDS = { title: "Forum", version: "1", kinds: { OTHER: "Other" }, billed: entryWords("en").billed }
const PLAIN = { id: "0195d000-0000-7000-8000-000000000001", speak: ["ann", "bob"], chair: ["dan"], note: "Bring a pen" }
const FULL = { ...PLAIN, moderate: ["dan"], track: "Money, & <more>", description: "One\nTwo", otherRoomIds: ["B"] }
const planOf = (more: Partial<SnapshotMeeting>) => conferencePlan([session("Panel", "09:00-10:00", ["A"], more)])
const exported = (format: "xml" | "json" | "ics", more: Partial<SnapshotMeeting>): string =>
  exportText(planOf(more), format, WORDS, new Date(0))

test.each([
  [PLAIN, { description: "Bring a pen", categories: ["Other"], location: "Town Hall·A" }],
  [
    FULL,
    {
      description: "Speakers: Ann van der Meer, Bob Ray\nModerator: Dan Wu\nBring a pen\nOne\nTwo",
      location: "Town Hall·A; Town Hall·B",
    },
  ],
])("another program reads the calendar of %j", (more, entry) => {
  expect(Object.values(ical.sync.parseICS(exported("ics", more)))).toContainEqual(expect.objectContaining(entry))
})

test.each([
  ["ics", ["CATEGORIES:Other,Money\\, & <more>"]],
  [
    "xml",
    [
      "<track>Money, &amp; &lt;more&gt;</track>",
      "<description>One\nTwo</description>",
      "<subtitle>Town Hall·A + Town Hall·B<",
      ">Bob Ray<",
    ],
  ],
  [
    "json",
    [
      '"track": "Money, & <more>"',
      '"description": "One\\nTwo"',
      '"subtitle": "Town Hall·A + Town Hall·B"',
      '"Bob Ray"',
    ],
  ],
] as const)("%s carries the fields of a session", (format, parts) => {
  for (const part of parts) expect(exported(format, FULL)).toContain(part)
})

test("frab leaves the fields empty for a session without them", () => {
  expect(exported("xml", PLAIN)).toMatch(/<subtitle><\/subtitle>.*<\/abstract>\s+<track><\/track>/s)
  expect(exported("json", PLAIN)).toMatch(/"subtitle": "",.*"track": null,.*"description": "",/s)
})

testWith(
  ["schedules/schedule.xml.xsd", "schedules/schedule-json.schema.json"],
  "frab with all fields is valid",
  async () => {
    const xsd = foreignFile("schedules/schedule.xml.xsd").toString("utf8")
    const { errors } = await validateXML({ xml: { fileName: "out.xml", contents: exported("xml", FULL) }, schema: xsd })
    const { $schema: _, ...schema } = JSON.parse(foreignFile("schedules/schedule-json.schema.json").toString("utf8"))
    const ajv = new Ajv({ strict: false, allErrors: true, formats: { color: true } })
    addFormats(ajv)
    ajv.validate(schema, JSON.parse(exported("json", FULL)))
    expect([errors, ajv.errors ?? []]).toEqual([[], []])
  },
)

test.each([
  [PLAIN, {}],
  [FULL, { track: FULL.track, speaker: "Ann van der Meer; Bob Ray", moderator: "Dan Wu", description: "One\nTwo" }],
])("the spreadsheet of %j has the further columns %j", (more, cells) => {
  const columns = Object.fromEntries(EXPORT_COLUMNS.map((key) => [key, key])) as ExportWords["columns"]
  const sheet = scheduleSheet(outgoingOf(planOf(more), "1", { uuidOnly: false }), { ...WORDS, columns })
  const pairs = sheet.columns.map(({ header }, at) => [header, sheet.rows[0]?.[at]])
  expect(Object.fromEntries(pairs.slice(12))).toEqual(cells)
})

test.each([
  [LONDON, "en"],
  [CHINESE_COMPANY, "zh"],
])("a frab schedule has the organisation's language, whoever exports it: %o", (profile, language) => {
  pretendProfile(profile)
  expect(exported("xml", PLAIN).match(/<language>.*/g)).toEqual([`<language>${language}</language>`])
  expect(exported("json", PLAIN).match(/"language".*/g)).toEqual([`"language": "${language}",`])
})
