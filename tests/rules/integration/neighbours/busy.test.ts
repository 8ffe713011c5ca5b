import { expect, test } from "vitest"
import { readBusy } from "@/lib/integration/neighbours/rules/read-busy"
import { requestState } from "@/lib/integration/neighbours/rules/request-state"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { stampOf } from "@/lib/kernel/zoned"

const ZONE = "Asia/Shanghai"
const NOW = toMinutes(new Date("2027-03-01T01:00:00Z"))
const entry = (lines: string, uid = "a"): string => `BEGIN:VEVENT|UID:${uid}|SUMMARY:干部谈话|${lines}|END:VEVENT`
const MORNING = "DTSTART:20270302T010000Z|DTEND:20270302T020000Z"
const calendar = (...parts: string[]): string => ["BEGIN:VCALENDAR", ...parts, "END:VCALENDAR"].join("|")
const read = (text: string) => readBusy(Buffer.from(text.replaceAll("|", "\r\n")), ZONE, NOW)
const stamp = (minute: number): string => stampOf(fromMinutes(minute), ZONE).slice(5)

test.each([
  ["an empty calendar", [], []],
  ["an entry", [entry(MORNING)], ["03-02 09:00 03-02 10:00"]],
  ["a tentative one", [entry(`${MORNING}|STATUS:TENTATIVE`)], ["03-02 09:00 03-02 10:00 ?"]],
  ["a firm one beside it", [entry(`${MORNING}|STATUS:TENTATIVE`), entry(MORNING, "b")], ["03-02 09:00 03-02 10:00"]],
  ["cancelled and free ones", [entry(`${MORNING}|STATUS:CANCELLED`), entry(`${MORNING}|TRANSP:TRANSPARENT`, "b")], []],
  ["a whole day", [entry("DTSTART;VALUE=DATE:20270302")], ["03-02 00:00 03-03 00:00"]],
  ["a journey of days", [entry("DTSTART:20270302T080000|DTEND:20270306T180000")], ["03-02 08:00 03-06 18:00"]],
  ["a series", [entry(`${MORNING}|RRULE:FREQ=WEEKLY;COUNT=2`)], ["03-02 09:00 03-02 10:00", "03-09 09:00 03-09 10:00"]],
  ["last year", [entry(MORNING.replaceAll("2027", "2026"))], []],
  [
    "periods",
    ["BEGIN:VFREEBUSY|FREEBUSY:20270302T010000Z/PT1H,20270303T010000Z/20270303T013000Z|END:VFREEBUSY"],
    ["03-02 09:00 03-02 10:00", "03-03 09:00 03-03 09:30"],
  ],
])("one person's calendar: %s", (_, parts, times) => {
  const { people } = read(calendar(...parts)).value
  expect(
    people.map((person) => person.times.map((t) => `${stamp(t.from)} ${stamp(t.to)}${t.tentative ? " ?" : ""}`)),
  ).toEqual([times])
  expect(JSON.stringify(people)).not.toContain("干部谈话")
})

test("an entry that cannot be read is counted, and the others are taken", () => {
  const { people, leftOut } = read(calendar(entry(MORNING), entry("DTSTART:soon|DTEND:later", "b"))).value
  expect([people[0].times.length, leftOut]).toEqual([1, 1])
})

test.each([
  ["nothing", "", "busy_broken"],
  ["a page for signing in", "<html><body>请登录</body></html>", "busy_broken"],
  ["a calendar that was cut off", `BEGIN:VCALENDAR|${entry(MORNING)}`, "busy_broken"],
  ["no entry that can be read", calendar(entry("DTSTART:soon")), "busy_broken"],
  [
    "too many people",
    calendar("X-HUIWU-BUSY:20270301T010000Z", ...Array.from({ length: 201 }, (_, n) => entry(MORNING, `${n}.1`))),
    "busy_huge",
  ],
])("%s is refused", (_, text, code) => {
  expect(read(text).refusal?.code).toBe(code)
})

const [ASKED, PROPOSED, THIRD] = [0, 100, 200].map((from) => ({ from, to: from + 60 }))

test.each([
  ["", ASKED, "waiting"],
  ["yes", ASKED, "yes"],
  ["no", ASKED, "no"],
  ["other", ASKED, "other"],
  ["other", PROPOSED, "yes"],
  ["other", THIRD, "askAgain"],
  ["yes", THIRD, "askAgain"],
  ["no", THIRD, "askAgain"],
  ["yes", null, "calledOff"],
])("the answer %j, for a request that is at %j now, is %s", (answer, time, state) => {
  expect(requestState({ time, answer, answeredFor: ASKED, proposed: answer === "other" ? PROPOSED : null })).toBe(state)
})
