import { expect, test } from "vitest"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { daySignUps } from "@/lib/core/meetings/rules/day-tickets"

/** Thursday to Saturday. */
const DAYS = eventDays({ startsOn: "2027-01-14", endsOn: "2027-01-16", zone: "Europe/London" })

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
])("with %j somebody misses the days %j", (cells, missed) => {
  const people = [cells, { "Day 2": "x" }, {}].map((row, index) => ({
    id: String(index),
    keptColumns: Object.entries(row).map(([heading, text]) => ({ heading, text })),
  }))
  const without = daySignUps(people, DAYS).filter(({ ids }) => !ids.includes("0"))
  expect(without.map(({ day }) => Number(day.iso.slice(8)))).toEqual(missed)
})
