import { expect, test } from "vitest"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { AnswerImport } from "@/lib/core/guest-list/rules/import/plan"
import { Doubts } from "@/lib/core/imports/rules/doubts"

/** Thursday to Saturday. */
const DAYS = eventDays({ startsOn: "2027-01-14", endsOn: "2027-01-16", zone: "Europe/London" })

/** The days of the month that the first of these rows misses, as the import proposes them. */
function missedBy(rows) {
  const doubts = new Doubts({}, new Map())
  const ask = (doubt) => doubts.ask(doubt)
  const source = { columns: [...new Set(rows.flatMap(Object.keys))].map((heading) => ({ heading, use: "*keep" })) }
  const entries = rows.map((cells, at) => ({
    values: { name: `Person ${at}`, email: "" },
    row: {
      source,
      values: {},
      ask: (_, doubt) => ask(doubt),
      kept: Object.entries(cells).map(([heading, text]) => ({ heading, text })),
    },
  }))
  const ownHeadings = { reply: [], days: [], guests: [], host: [] }
  const answers = new AnswerImport(
    entries,
    {
      eventId: "e",
      days: DAYS,
      questions: [],
      sessions: [],
      replyHeadings: new Set(),
      ticketHeadings: [],
      partyHeadings: [],
      groupNames: [],
      names: new Set(),
      ownHeadings,
    },
    ask,
  )
  answers.compare(
    entries.map((entry) => ({ entry, write: entry, shown: [] })),
    { attendees: [], imported: new Map(), entered: new Map(), filed: new Map() },
  )
  return (answers.writes().people[0].absentDays ?? []).map((day) => Number(day.slice(8)))
}

test.each<[Record<string, string>, number[]]>([
  [{ Ticket: "Friday only" }, [14, 16]],
  [{ Ticket: "Student 1-day pass (Fri) £14" }, [14, 16]],
  [{ Days: "Thu" }, [15, 16]],
  [{ Days: "Thu, Sat" }, [15]],
  [{ Days: "Thu–Sat" }, []],
  [{ Pass: "Day 2" }, [14, 16]],
  [{ Pass: "Day two" }, [14, 16]],
  [{ Pass: "Days 1 & 2" }, [16]],
  [{ Attending: "14 Jan" }, [15, 16]],
  [{ Attending: "14-15 Jan" }, [16]],
  [{ Attending: "15/01/2027" }, [14, 16]],
  [{ 类型: "仅周五" }, [14, 16]],
  [{ 票种: "周四、五" }, [16]],
  [{ 票种: "第二天" }, [14, 16]],
  [{ 参会日期: "1月14日至15日" }, [16]],
  [{ Thursday: "No", "Attending Friday?": "Yes" }, [14]],
  [{ "Day 1": "x" }, [15]],
  [{ Thursday: "Maybe" }, []],
  [{ Ticket: "Both days" }, []],
  [{ Ticket: "2 days" }, []],
  [{ "Ticket number": "14" }, []],
  [{ Ticket: "Friends" }, []],
  [{ Ticket: "Standard + Thursday dinner" }, []],
  [{ Days: "Not Friday" }, []],
  [{ "Arrival day": "Thursday" }, []],
  [{ "Registration date": "14 Jan" }, []],
  [{ "Thursday yoga": "No" }, []],
  [{ Ticket: "Thursday only (includes lunch)" }, [15, 16]],
])("with %j somebody misses the days %j", (cells, missed) => {
  expect(missedBy([cells, { "Day 2": "x" }, {}])).toEqual(missed)
})
