import { expect, test } from "vitest"
import { ORDINARY_TEMPLATES } from "@/lib/session/tasks/data/ordinary-templates"
import { readTaskLine } from "@/lib/session/tasks/rules/line"
import { templateWords } from "@/lib/session/tasks/rules/template-table"
import { readTemplate } from "@/tests/support/imports/lists/task-templates"
import { sheetOf } from "@/tests/support/imports/read"
import { CHINESE_COMPANY, LONDON, pretendProfile } from "@/tests/support/office-profile"

const from = Date.parse("2027-03-27T09:00Z") / 60_000
const meetings = [{ id: "keynote", title: "Keynote", from, to: from + 60, cancelled: false }]
const context = {
  now: new Date("2027-03-09T09:00Z"),
  meetings,
  leadGround: { event: { startsOn: "2027-03-27", endsOn: "2027-03-27", zone: LONDON.zone }, ownDays: {}, meetings },
  staff: ["Tom Reyes", "Zoë Müller", "Mark Hill", "May Lee", "Sam Cole", "Sam Roy"].map((name) => ({ id: name, name })),
}

test.each([
  ["Tom print the badges by Friday 5 pm", "Print the badges", "Tom Reyes", "03-12T17:00"],
  ["zoe muller: send the menu by 19 May", "Send the menu", "Zoë Müller", "05-19"],
  ["Ask tom to book the AV tomorrow", "Book the AV", "Tom Reyes", "03-10"],
  ["Put out place cards 27/03/2027 8:30am Sam Roy", "Put out place cards", "Sam Roy", "03-27T08:30"],
  ["Order tomatoes 2 days before the event", "Order tomatoes", null, "03-25T09:00"],
  ["Tom and Zoe test mics an hour before the keynote", "Test mics", "Tom Reyes", "03-27T08:00"],
  ["Tom, mark the exits by 5 pm on Friday", "Mark the exits", "Tom Reyes", "03-12T17:00"],
  ["Tom book the hall 2pm-4pm by Friday", "Book the hall 2pm-4pm", "Tom Reyes", "03-12T18:00"],
  ["May to call the venue in 3 days", "Call the venue", "May Lee", "03-12"],
])("%s is read without a question", (line, title, ownerId, due) => {
  pretendProfile(LONDON)
  expect(readTaskLine(line, context)).toMatchObject({
    questions: [],
    unknown: [],
    task: { title, ownerId, dueAt: expect.stringContaining(due) },
  })
})

test.each([
  ["Mark the exits", "Mark the exits", ["Mark Hill", ""]],
  ["May newsletter", "May newsletter", ["May Lee", ""]],
  ["Ask Tom about lunch", "Ask Tom about lunch", ["Tom Reyes", ""]],
  ["Sam book lunch", "Book lunch", ["Sam Cole", "Sam Roy"]],
])("%s asks for its owner", (line, title, options) => {
  expect(readTaskLine(line, context)).toMatchObject({ questions: [{ part: "owner", options }], task: { title } })
})

test("a time counted from something unknown is reported", () => {
  expect(readTaskLine("Order flowers 2 days before the gala", context).unreadTimes).toEqual(["2 days before"])
})

test.each([LONDON, CHINESE_COMPANY])("the templates in $language are imported unchanged", (profile) => {
  pretendProfile(profile)
  for (const text of Object.values(ORDINARY_TEMPLATES[profile.language])) {
    const { writes } = readTemplate([sheetOf(templateWords().columns.join("|") + text.trimEnd())])
    expect(writes.rows).toEqual(
      text
        .trim()
        .split("\n")
        .map((line) => [...line.split("|"), ""]),
    )
  }
})

test.each([
  ["Tom staff the desk 19 Mar 6pm-10pm", "19T18:00", "19T22:00"],
  ["Tom staff the desk 19 Mar 08:00-10:00", "19T08:00", "19T10:00"],
  ["Tom staff the desk on 19 Mar from 8am to 10am", "19T08:00", "19T10:00"],
  ["Tom staff the desk from 8am until 10am on 19 Mar", "19T08:00", "19T10:00"],
  ["Tom staff the desk 19 Mar 6-10pm", "19T18:00", "19T22:00"],
  ["Tom staff the desk 19 Mar between 11 and 1pm", "19T11:00", "19T13:00"],
  ["Tom staff the desk 19 Mar 10pm-2am", "19T22:00", "20T02:00"],
  ["Staff the desk 10:30–12:00 Tom", "09T10:30", "09T12:00"],
])("%s has a start, and is due at its end", (line, start, end) => {
  pretendProfile(LONDON)
  expect(readTaskLine(line, context)).toMatchObject({
    questions: [],
    unknown: [],
    task: { title: "Staff the desk", startsAt: `2027-03-${start}:00.000Z`, dueAt: `2027-03-${end}:00.000Z` },
  })
})
