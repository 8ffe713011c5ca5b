import { DEMO_TITLE } from "@/lib/cli/demo/load-session"
import { ask } from "../whole-state"

const SESSION = `(SELECT id FROM "Event" WHERE title = '${DEMO_TITLE}')`
const meeting = (where: string): string =>
  `SELECT "eventId", id AS "meetingId" FROM "Meeting" WHERE ${where} ORDER BY "startsAt", id`
const meetingIn = (table: string): string => meeting(`id IN (SELECT "meetingId" FROM "${table}")`)
const any = (table: string, columns: string): string => `SELECT ${columns} FROM "${table}" ORDER BY 1`
const person = (name: string): string => `
  SELECT "eventId", place.id AS "participationId", "personId" FROM "Participation" place JOIN "Person" person ON person.id = "personId"
  WHERE "eventId" = ${SESSION} AND name = '${name}'`

/**
 * Where the office of `huiwu demo` has something to show on a page: the first line that fits its route gives SQL, whose columns are
 * named as the route's parameters. A column `search` is appended to the address.
 */
const SHOWN: readonly (readonly [route: RegExp, sql: string])[] = [
  [/^\/events.*\/tasks\/person\//, person("苏波")],
  [/\[participationId]|^\/(?:directory|deputy-record)\/.*\[personId]/, person("欧阳志远")],
  [/\/elections$/, meetingIn("Election")],
  [/\/polls$/, meetingIn("Poll")],
  [/\/attendance\/\[meetingId]|^\/board\//, meetingIn("Register")],
  [/^\/live\/|\/run-sheets\//, meetingIn("RunSheet")],
  [
    /^\/meetings\/.*\/(?:edit|agenda|units)$/,
    meeting(
      `"eventId" IN (SELECT id FROM "Event" WHERE kind = 'meeting') AND id NOT IN (SELECT "meetingId" FROM "MeetingState")`,
    ),
  ],
  [/^\/meetings\/.*\/minutes/, meetingIn("Minutes")],
  [/\[meetingId]/, meeting(`"eventId" = ${SESSION} AND code = '4'`)],
  [/\[materialId]/, any("Material", `id AS "materialId", "eventId"`)],
  [/\[changeId]/, any("LateChange", `id AS "changeId", "eventId"`)],
  [/^\/visits\//, any("Visit", `"eventId"`)],
  [/\[eventId]/, `SELECT ${SESSION} AS "eventId"`],
  [/^\/follow-up\/items\//, `SELECT id AS "itemId" FROM "FollowUpItem" WHERE "answerPath" = '' ORDER BY id`],
  [/^\/suggestions\/items\//, any("Suggestion", `id AS "itemId"`)],
  [/^\/veterans\/people\//, any("Veteran", `"personId"`)],
  [/^\/directory\/units\/one$/, any("Unit", `'?unit=' || name AS search`)],
  [/\[assignmentId]/, any("SuggestionAssignment", `id AS "assignmentId"`)],
  [/\[bodyId]/, any("Body", `id AS "bodyId"`)],
  [/\[bookingId]/, any("Booking", `id AS "bookingId"`)],
  [/\[month]/, any("FollowUpCircular", "month")],
  [/\[page]/, `SELECT 'people' AS page`],
  [/\[roomId]/, `SELECT id AS "roomId" FROM "Room" WHERE name = '大礼堂'`],
  [/\[roundId]/, any("Round", `id AS "roundId"`)],
  [/\[tripId]/, any("TripRecord", `"tripId"`)],
]

/** Pages that need what the demo does not hold, and the journey that looks at each. */
export const ELSEWHERE: Readonly<Record<string, string>> = {
  "/door/[token]": "app/every-page",
  "/events/[eventId]/desk": "people/guest-list",
  "/events/[eventId]/people/form": "people/guest-list",
  "/p/[link]/live/[meetingId]": "run-sheet/run-sheet",
  "/p/[link]/n/[recipientId]": "itineraries/delegate",
  "/sign-in": "accounts/roles",
}

/** Where a route has something to show in the demo's database. `given`: parameters that no table holds. Throws for a parameter without a value. */
export async function addressOf(
  route: string,
  databaseUrl: string,
  given: Record<string, string> = {},
): Promise<string> {
  const sql = SHOWN.find(([pattern]) => pattern.test(route))?.[1]
  const [row] = sql ? await ask(databaseUrl, `${sql} LIMIT 1`) : []
  const values = { ...row, ...given }
  const path = route.replace(/\[(\w+)]/g, (_, name: string) => {
    if (values[name] === undefined) throw new Error(`${route}: page-addresses.ts finds no ${name} in the demo`)
    return String(values[name])
  })
  return path + (values.search ?? "")
}
