import { PAST_ORIGIN } from "@/lib/cars/car-accounts/schema/register"
import { DINNER_KINDS } from "@/lib/session/documents/schema"

const events = `SELECT id AS "eventId", left("startsOn", 4) AS period, left("startsOn", 7) AS month FROM "Event" e
  ORDER BY (SELECT count(*) FROM "Participation" WHERE "eventId" = e.id) DESC, "startsOn" DESC`
const ofMeetings = (table: string, more = "") =>
  `SELECT m."eventId", m.id AS meeting, m.id AS "meetingId" ${more} FROM "${table}" own JOIN "Meeting" m ON m.id = own."meetingId"`
const busiestMonths = (table: string, instant: string, where: string) =>
  `SELECT to_char(${instant} AT TIME ZONE 'Asia/Shanghai', 'YYYY-MM') AS period FROM "${table}" WHERE ${where} GROUP BY 1 ORDER BY count(*) DESC, 1`
const dinners = `${ofMeetings("SeatingPlan", ", 'draft' AS version")} WHERE own.layout::text LIKE '%宴会厅%'`
const years = `SELECT DISTINCT left("startsOn", 4) AS year, left("startsOn", 4) AS period FROM "Event" WHERE kind <> 'office' ORDER BY 1 DESC`

/** For a route or one of its kinds, a query whose rows are the rest of a request. Others are asked for each event, the largest first. */
const SUBJECTS: Readonly<Record<string, string>> = {
  "[kind]": `${ofMeetings("SeatingPlan")} ORDER BY (SELECT count(*) FROM "SeatAssignment" WHERE "planId" = own.id) DESC, m."startsAt" DESC`,
  ...Object.fromEntries(DINNER_KINDS.map((kind) => [`[kind] ${kind}`, dinners])),
  "absences statement": `SELECT "eventId", place.id AS person FROM "EnteredAttendance" JOIN "Participation" place USING ("eventId", "personId")`,
  attendance: ofMeetings("HeadCount", ", own.number"),
  bulletin: `SELECT "eventId", id AS "bulletinId" FROM "Bulletin"`,
  "cars/export": busiestMonths("Trip", `"startsAt"`, "state = 'DONE'"),
  "cars/export requests": busiestMonths("CarRequest", "at", `"originKind" <> '${PAST_ORIGIN}'`),
  "cars/slips": `SELECT DISTINCT to_char("startsAt" AT TIME ZONE 'Asia/Shanghai', 'YYYY-MM-DD') AS day FROM "Trip"`,
  catering: ofMeetings("SeatingPlan"),
  "change/[changeId]": `SELECT "eventId", id AS "changeId" FROM "LateChange"`,
  "deputy-record/paper": years,
  "follow-up/paper circular": `SELECT month AS id FROM "FollowUpCircular"`,
  "follow-up/paper notice": `SELECT id FROM "FollowUpItem" WHERE "answerPath" = ''`,
  "follow-up/paper slip": `SELECT id FROM "FollowUpStep" WHERE kind::text = 'urge'`,
  "handbook erratum": `SELECT "eventId", id AS since, readers FROM "HandbookPrint"`,
  incidents: `SELECT "eventId", id AS incident FROM "Incident"`,
  letter: `SELECT "eventId", id AS "letterId" FROM "Letter"`,
  materials: `SELECT "eventId", id AS material FROM "Material"`,
  meals: `SELECT "eventId", id AS "sittingId" FROM "Sitting"`,
  "meetings/[meetingId]/agenda/waiting-list": `SELECT m.id AS "meetingId" FROM "Meeting" m JOIN "Event" e ON e.id = m."eventId"
    WHERE e.kind = 'meeting' AND EXISTS (SELECT FROM "AgendaItem" WHERE "meetingId" = m.id) ORDER BY m.id`,
  "meetings/[meetingId]/by-unit": `SELECT m.id AS "meetingId" FROM "Meeting" m JOIN "Event" e ON e.id = m."eventId" WHERE e.kind = 'meeting'
    ORDER BY (SELECT count(*) FROM "Participation" WHERE "eventId" = e.id AND "forUnit" <> '') DESC, m.id`,
  "meetings/[meetingId]/minutes/file": ofMeetings("Minutes"),
  "meetings/[meetingId]/minutes/file opinion": `SELECT "meetingId", part.id AS "partId" FROM "MinutesPart" part JOIN "Minutes" m ON m.id = "minutesId" WHERE part.title LIKE '%报告%'`,
  "meetings/[meetingId]/papers": `SELECT m.id AS "meetingId" FROM "Meeting" m JOIN "Event" e ON e.id = m."eventId" WHERE e.kind = 'meeting'`,
  polls: ofMeetings("Poll", ", own.id"),
  receipt: `SELECT "eventId", unit FROM "Participation" JOIN "Person" person ON person.id = "personId" WHERE unit <> '' AND category = 'OBSERVER'`,
  "run-sheet": ofMeetings("RunSheet"),
  "suggestions/handling/paper": `SELECT id AS reply FROM "SuggestionReply"`,
  "suggestions/handling/paper ledger": `SELECT year FROM "SuggestionIntake" ORDER BY year`,
  "suggestions/handling/paper promises": `SELECT year FROM "SuggestionIntake" ORDER BY year`,
  "suggestions/handling/paper report": `SELECT year FROM "SuggestionIntake" ORDER BY year`,
  "suggestions/paper": `SELECT id AS intake FROM "SuggestionIntake" ORDER BY kind DESC, year`,
  "veterans/paper": `SELECT id AS round FROM "Round"`,
  visit: `SELECT "eventId" FROM "Visit"`,
  votes: ofMeetings("Election", ", own.id"),
  "votes vote": `SELECT h."eventId", h."meetingId" AS meeting, v.id FROM "Vote" v JOIN "HeadCount" h ON h.id = v."headCountId"`,
}

/** Ids sort in the order of making, so each run asks for the same subjects. */
export function subjectsOf(kind: string): string {
  const query = SUBJECTS[kind] ?? SUBJECTS[kind.split(" ")[0]] ?? events
  return query.includes("ORDER BY") ? query : `SELECT * FROM (${query}) subject ORDER BY subject`
}
