import { WORLD } from "../actions/world"

export type RouteRow = {
  /** The status for a visitor without a session and with a link that is none; null where the framework answers. */
  readonly stranger: number | null
  /** Parameters that are right for the seeded event (tests/support/actions/world.ts). */
  readonly params?: Readonly<Record<string, string>>
  /** Where an administrator gets a file that leaves no audit record: why it needs none. */
  readonly unrecorded?: string
  /** What must be asked for to get the file. */
  readonly search?: string
}

const { eventId, planId, recipientId } = WORLD
const link = "A".repeat(43)

/** Every route handler, and what it says to a stranger. */
export const ROUTES: Readonly<Record<string, RouteRow>> = {
  "GET /admin/audit/export": { stranger: 404 },
  "GET /rooms/week-list/file": { stranger: 401, search: "?day=2027-01-12&format=xlsx" },
  "GET /meetings/[meetingId]/papers": { stranger: 401, params: { meetingId: WORLD.meetingId } },
  "GET /help/[page]/picture": { stranger: 401, params: { page: "today" }, unrecorded: "a picture of the sample" },
  "GET /rooms/people": { stranger: 401 },
  "GET /directory/find": { stranger: 401 },
  "GET /s/[token]": { stranger: 404, params: { token: link } },
  "GET /s/[token]/[eventId]": { stranger: 404, params: { token: link, eventId } },
  "GET /s/[token]/teams/[teamId]": { stranger: 404, params: { token: link, teamId: "none" } },
  "POST /s/[token]/teams/[teamId]": { stranger: 404, params: { token: link, teamId: "none" } },
  "GET /veterans/paper": { stranger: 401, search: "?paper=roll&format=xlsx" },
  "GET /s/[token]/calendar.ics": { stranger: 404, params: { token: link } },
  "GET /events/[eventId]/schedule/export/[format]": {
    stranger: 401,
    params: { eventId, format: "xml" },
    search: "?which=draft",
  },
  "GET /events/[eventId]/notices/phone-list": { stranger: 401, params: { eventId } },
  "GET /events/[eventId]/people/export": { stranger: 401, params: { eventId } },
  "GET /events/[eventId]/people/[participationId]/copy": {
    stranger: 401,
    params: { eventId, participationId: WORLD.personId },
  },
  "GET /events/[eventId]/people/selection": { stranger: 401, params: { eventId } },
  "GET /feeds/[token]/calendar.ics": {
    stranger: 404,
    params: { token: link },
    unrecorded: "calendar programs ask every hour; who made the link is recorded",
  },
  "GET /api/auth/[...nextauth]": { stranger: null, params: { nextauth: "csrf" } },
  "POST /api/auth/[...nextauth]": { stranger: null, params: { nextauth: "signout" } },
  "POST /api/spreadsheet": { stranger: 401 },
  "GET /api/search": { stranger: 401 },
  "GET /api/events/[eventId]/schedule/revision": { stranger: 401, params: { eventId } },
  "GET /api/events/[eventId]/seating/[planId]/revision": { stranger: 401, params: { eventId, planId } },
  "GET /api/events/[eventId]/documents/[kind]": {
    stranger: 401,
    params: { eventId, kind: "schedule" },
    search: "?version=draft&format=xlsx",
  },
  "GET /api/events/[eventId]/documents/[kind]/picture": {
    stranger: 401,
    params: { eventId, kind: "schedule" },
    search: "?version=draft",
    unrecorded: "a picture of one page, shown on the print page like the names on any other screen",
  },
  "GET /api/events/[eventId]/documents/change/[changeId]": {
    stranger: 401,
    params: { eventId, changeId: WORLD.changeId },
  },
  "GET /api/events/[eventId]/change/[changeId]": { stranger: 401, params: { eventId, changeId: WORLD.changeId } },
  "GET /api/events/[eventId]/documents/links": { stranger: 401, params: { eventId }, search: "?who=all&format=xlsx" },
  "GET /api/events/[eventId]/documents/stale": { stranger: 401, params: { eventId } },
  "GET /api/events/[eventId]/documents/attendance": { stranger: 401, params: { eventId }, search: "?paper=statistics" },
  "GET /api/events/[eventId]/documents/votes": { stranger: 401, params: { eventId }, search: "?paper=vote" },
  "GET /api/events/[eventId]/documents/absences": { stranger: 401, params: { eventId }, search: "?paper=statistics" },
  "GET /board/[eventId]/[meetingId]/news": { stranger: 401, params: { eventId, meetingId: WORLD.meetingId } },
  "GET /check-in": { stranger: 303 },
  "POST /api/check-in/pair": { stranger: 400 },
  "POST /api/check-in/sync": { stranger: 401 },
  "GET /p/[link]/check-in": { stranger: 404, params: { link } },
  "GET /api/events/[eventId]/documents/tasks": {
    stranger: 401,
    params: { eventId },
    search: "?paper=breakdown&format=xlsx",
  },
  "GET /api/events/[eventId]/documents/readiness": { stranger: 401, params: { eventId }, search: "?format=xlsx" },
  "GET /api/events/[eventId]/documents/handbook": { stranger: 401, params: { eventId } },
  "GET /api/events/[eventId]/documents/event-file": { stranger: 401, params: { eventId } },
  "GET /api/events/[eventId]/files/[fileId]": { stranger: 401, params: { eventId, fileId: "none" } },
  "GET /api/events/[eventId]/documents/materials": { stranger: 401, params: { eventId } },
  "GET /events/[eventId]/materials/[materialId]/copies": { stranger: 401, params: { eventId, materialId: "none" } },
  "POST /events/[eventId]/materials/[materialId]/copies": { stranger: 401, params: { eventId, materialId: "none" } },
  "GET /p/[link]/materials": { stranger: 404, params: { link } },
  "GET /p/[link]/materials/[materialId]": { stranger: 404, params: { link, materialId: "none" } },
  "POST /p/[link]/materials/[materialId]": { stranger: 404, params: { link, materialId: "none" } },
  "GET /p/[link]/materials/[materialId]/picture": { stranger: 404, params: { link, materialId: "none" } },
  "GET /p/[link]/materials/[materialId]/copies": { stranger: 404, params: { link, materialId: "none" } },
  "POST /p/[link]/materials/[materialId]/copies": { stranger: 404, params: { link, materialId: "none" } },
  "GET /p/[link]/tasks": { stranger: 404, params: { link } },
  "POST /p/[link]/tasks": { stranger: 404, params: { link } },
  "GET /p/[link]/tasks.ics": { stranger: 404, params: { link }, unrecorded: "the person's own calendar" },
  "GET /api/events/[eventId]/documents/duty": { stranger: 401, params: { eventId } },
  "GET /api/events/[eventId]/documents/lodging": { stranger: 401, params: { eventId } },
  "GET /api/events/[eventId]/documents/buses": { stranger: 401, params: { eventId } },
  "GET /api/events/[eventId]/documents/meals": { stranger: 401, params: { eventId } },
  "GET /p/[link]/bus": { stranger: 404, params: { link } },
  "POST /p/[link]/bus": { stranger: 404, params: { link } },
  "GET /api/events/[eventId]/documents/incidents": { stranger: 401, params: { eventId } },
  "GET /api/events/[eventId]/documents/run-sheet": {
    stranger: 401,
    params: { eventId },
    search: `?paper=sheet&meetingId=${WORLD.meetingId}`,
  },
  "GET /events/[eventId]/command/news": { stranger: 401, params: { eventId } },
  "GET /live/[eventId]/[meetingId]/news": { stranger: 401, params: { eventId, meetingId: WORLD.meetingId } },
  "POST /live/[eventId]/[meetingId]/news": { stranger: 401, params: { eventId, meetingId: WORLD.meetingId } },
  "GET /p/[link]/live/[meetingId]/news": { stranger: 404, params: { link, meetingId: WORLD.meetingId } },
  "GET /p/[link]/day": { stranger: 404, params: { link } },
  "GET /p/[link]/duty.ics": { stranger: 404, params: { link }, unrecorded: "the person's own calendar" },
  "GET /api/events/[eventId]/documents/letter": { stranger: 401, params: { eventId }, search: "?letterId=none" },
  "GET /api/events/[eventId]/documents/receipt": { stranger: 401, params: { eventId }, search: "?unit=&format=xlsx" },
  "POST /api/channels/[token]": { stranger: 404, params: { token: link } },
  "GET /p/[link]/unit": { stranger: 404, params: { link } },
  "POST /p/[link]/unit": { stranger: 404, params: { link } },
  "GET /p/[link]/channels": { stranger: 404, params: { link } },
  "POST /p/[link]/channels": { stranger: 404, params: { link } },
  "GET /p/[link]/n/[recipientId]/files/[file]": { stranger: 404, params: { link, recipientId, file: "pdf" } },
  "GET /api/health": { stranger: 200 },
  "GET /metrics": { stranger: 404 },
  "POST /api/sign-out": { stranger: 303 },
  "POST /api/language": { stranger: 303 },
  "GET /p/[link]": { stranger: 404, params: { link } },
  "POST /p/[link]/forms/[form]": { stranger: 404, params: { link, form: "answer" } },
  "GET /p/[link]/calendar.ics": { stranger: 404, params: { link }, unrecorded: "the delegate's own calendar" },
  "GET /p/[link]/hall/[versionId]/[hallId]/[floor]": {
    stranger: 404,
    unrecorded: "a hall without people",
    params: { link, versionId: WORLD.versionId, hallId: WORLD.hallId, floor: "1" },
  },
  "GET /p/[link]/look": { stranger: 303, params: { link } },
  "POST /p/[link]/n/[recipientId]/read": { stranger: 404, params: { link, recipientId } },
  "GET /p/[link]/manifest.webmanifest": { stranger: 404, params: { link } },
}
