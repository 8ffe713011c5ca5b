import { UPLOAD_MB } from "@/components/ui/upload-limit"
import { MOST_IMPORTED_ROWS } from "@/lib/cars/car-accounts/rules/import/common"
import { MOST_TRIP_KM } from "@/lib/cars/car-accounts/rules/readings"
import { MOST_AMOUNT_FEN, MOST_PRICES } from "@/lib/cars/car-accounts/schema/money"
import { MOST_ODOMETER, MOST_PLACES, MOST_SEATS, MOST_VEHICLES } from "@/lib/cars/cars/schema/fleet"
import { MOST_DAYS_AHEAD, MOST_DAYS_AWAY, MOST_OWN_REQUESTS, MOST_RIDERS } from "@/lib/cars/cars/schema/request"
import { MOST_STOPS, MOST_TRIPS_AT_ONCE } from "@/lib/cars/cars/schema/trip"
import { PROBLEM_LIMITS as PROBLEM } from "@/lib/cli/arrange/limits"
import { MOST_ADVISED } from "@/lib/cli/conflicts"
import { DISPATCH_LIMITS as DISPATCH, DISPATCH_JSON } from "@/lib/cli/dispatch/limits"
import { NAME_LINE_LIMITS } from "@/lib/cli/files/name-lines"
import { MOST as MOST_ON_ROSTRUM } from "@/lib/cli/rostrum"
import { PLAN_FILE_LIMITS } from "@/lib/cli/seat/plan-file"
import { PASSWORD_LINKS } from "@/lib/core/accounts/rules/password-links"
import { LIMITS as SIGN_IN, WINDOW_MINUTES } from "@/lib/core/accounts/rules/throttle"
import { LOGO_LIMITS } from "@/lib/core/branding/schema"
import { MOST_PICKED } from "@/lib/core/directory/schema/inputs"
import { GUEST_LIST_LIMITS as GUESTS } from "@/lib/core/guest-list/schema"
import { KEPT_LIMITS } from "@/lib/core/imports/schema/kept"
import { MOST_ANSWERS } from "@/lib/core/imports/schema/preview"
import * as programme from "@/lib/core/meetings/rules/exchange/programme"
import { MOST_ROWS as MOST_IMPORTED } from "@/lib/core/meetings/rules/import/list"
import { HOLIDAY_LIMITS, MOST_DAYS_BOOKED_AHEAD } from "@/lib/core/office/schema"
import { NAME_LIMIT } from "@/lib/core/people/schema"
import { KEPT_ROWS_MB } from "@/lib/core/undo-steps/schema/removed"
import { MAX_ROW, MAX_SEATS } from "@/lib/core/venues/rules/check/limits"
import { MAX_NAMED_LAYOUTS } from "@/lib/core/venues/schema/named-layout"
import { SPARE_PICTURES } from "@/lib/core/venues/store/floor-pictures"
import { MOST_WEBHOOKS } from "@/lib/core/webhooks/schema/inputs"
import { MOST_IMPORTED_RECORDS } from "@/lib/day/absence-rules/schema/inputs"
import { MOST_SHIFTS } from "@/lib/day/duty/store/write"
import { LARGEST_PHOTO_MB, MOST_INCIDENTS, MOST_LINES, MOST_PHOTOS } from "@/lib/day/incidents/store/log"
import { MOST_NOTES, MOST_PLANS } from "@/lib/day/incidents/store/plans"
import { MATERIAL_LIMITS as PAPERS } from "@/lib/day/materials/schema"
import { MOST_STEPS } from "@/lib/day/run-sheet/schema"
import { MOST_WORDS } from "@/lib/day/run-sheet/store/edit"
import { MOST_MARKS } from "@/lib/day/run-sheet/store/press"
import { REPLY_LIMITS } from "@/lib/deputies/replies/schema/kinds"
import { ITEM_LIMITS as SUGGESTION } from "@/lib/deputies/suggestions/schema/item"
import { MOST_OWN_ITEMS } from "@/lib/deputies/suggestions/store/own-draft"
import { LEDGER } from "@/lib/follow-up/follow-up/rules/import/list"
import { ITEM_LIMITS } from "@/lib/follow-up/follow-up/schema/inputs"
import { MINUTES_LIMITS as MINUTES } from "@/lib/follow-up/minutes/schema/text"
import { NEIGHBOUR_LIMITS as NEIGHBOURS } from "@/lib/integration/neighbours/schema/inputs"
import { CARD_PIXELS, MOST_SCREENS } from "@/lib/integration/screens/schema"
import { MOST_TOKENS } from "@/lib/integration/tokens/schema"
import { JOIN_LIMITS } from "@/lib/kernel/joining/details"
import { LONGEST_INVITATION } from "@/lib/kernel/joining/invitation"
import { JSON_LIMITS, type JsonLimits } from "@/lib/kernel/json/measure"
import { MOST_BUS_SEATS, MOST_BUSES } from "@/lib/logistics/buses/schema/inputs"
import { MOST_CORRECTIONS, MOST_COST_ITEMS, MOST_QUOTAS } from "@/lib/logistics/costs/schema"
import * as lodging from "@/lib/logistics/lodging/schema"
import { MOST_SITTINGS } from "@/lib/logistics/meals/schema/inputs"
import * as visits from "@/lib/logistics/visits/schema"
import { LONGEST as LONGEST_ASIDE, WAITING } from "@/lib/platform/aside"
import { MAX_HEADER } from "@/lib/platform/backup/file"
import { LARGEST as LARGEST_BODY, STRANGERS } from "@/lib/platform/body-guard"
import { LARGEST as LARGEST_MAIL } from "@/lib/platform/channels/mailbox"
import { PER_MINUTE } from "@/lib/platform/delegate-form"
import { PDF_WORK } from "@/lib/platform/pdf/engine"
import { LARGEST_FORM } from "@/lib/platform/request-body"
import * as sheets from "@/lib/platform/xlsx/limits"
import { MAX_CELLS as MAX_POSTED_CELLS, POSTED_LIMITS } from "@/lib/platform/xlsx/posted-table"
import { MAX_OCCURRENCES as MAX_BOOKED } from "@/lib/schedule/bookings/schema"
import { MOST_AT_ONCE } from "@/lib/schedule/conflicts/rules/crowds"
import { MOST_PAST_SEATS } from "@/lib/seating/rules/rotation/import/list"
import { MAX_PICTURE_MB, MAX_PICTURE_MEGAPIXELS, STORED_PICTURE_SIDE } from "@/lib/seating/schema/layout"
import { LARGEST_SCAN_MB } from "@/lib/session/letters/schema/scan"
import { LARGEST_FILE_MB as LARGEST_ANNEX_MB, MOST_FILES, MOST_LETTERS } from "@/lib/session/letters/store/letters"
import { PROBLEM_LIMITS as REPORTED } from "@/lib/session/problems/schema"
import { MOST as MOST_WORDING } from "@/lib/session/proofreading/store"
import { MOST_SERIES_DATES } from "@/lib/session/series/schema"
import { ROTA_LIMITS } from "@/lib/session/shifts/schema"
import { MOST_ITEMS } from "@/lib/session/tasks/rules/template-table"
import { TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"
import { MOST_TASKS } from "@/lib/session/tasks/store/write"
import { CHAIN_LIMITS, MOST_RECEIPT_LINES } from "@/lib/session/unit-receipts/schema"
import { MOST_ROUND_DAYS, MOST_TEAMS } from "@/lib/veterans/schema/round"
import { MOST_VETERANS } from "@/lib/veterans/schema/veteran"
import * as api from "@/lib/workflows/api/schema/common"
import { MOST_IN_BATCH } from "@/lib/workflows/api/schema/directory"
import { COMMAND_LIMITS, PAGE_LIMITS } from "@/lib/workflows/event-file/rules/bulk"
import { KEPT_PRINTS, MOST_NOTES as MOST_HANDBOOK_NOTES } from "@/lib/workflows/handbook/schema"
import { HOLIDAY_FILE, LONGEST_NOTICE } from "@/lib/workflows/holidays/schema"
import { LESSON_LIMITS } from "@/lib/workflows/lessons/schema"
import { MAILING_LIMITS } from "@/lib/workflows/mailings/schema"
import { REGISTRATION_LIMITS as REGISTRATION } from "@/lib/workflows/registration/schema"
import { MOST_FILES as MOST_DROPPED } from "@/lib/workflows/start/schema"
import { YEAR_LIMITS } from "@/lib/workflows/year/schema"

/** A line of docs/reference/limits.md. Every figure comes from the constant that the code obeys. */
export type InputLimit = { input: string; size?: string; rows?: string; nesting?: string; rate?: string }

/** A text whose numbers are written with thousands separators. */
export const n = (words: TemplateStringsArray, ...values: (string | number)[]): string =>
  String.raw(words, ...values.map((value) => value.toLocaleString("en")))

/** Bytes in the unit in which they are a round number. */
export function size(bytes: number): string {
  if (bytes % 2 ** 20 === 0) return n`${bytes / 2 ** 20} MB`
  return bytes >= 1e6 ? n`${bytes / 1e6} million bytes` : n`${bytes} bytes`
}

const json = ({ mb, values, items, shapes, depth }: JsonLimits) => ({
  size: `${mb} MB`,
  rows: n`${values} values, ${items} entries of lists, ${shapes} different keys`,
  nesting: `${depth} levels`,
})

/** The tables of docs/reference/limits.md, by heading. A new input adds its line here. */
export const LIMIT_TABLES: Record<string, InputLimit[]> = {
  "Files, for commands and pages alike": [
    {
      input: "Any table: people, schedules, rooms, registers, drawn halls",
      size: n`${size(sheets.MAX_FILE_BYTES)}, ${size(sheets.MAX_UNPACKED_BYTES)} unpacked; ${sheets.MAX_CELL_CHARACTERS} characters in a cell`,
      rows: n`${sheets.MAX_ROWS} rows and ${sheets.MAX_COLUMNS} columns in a sheet, ${sheets.MAX_CELLS} cells in all`,
      nesting: `${sheets.MAX_SHEETS} sheets`,
    },
    {
      input: "Questions and answers of a guest list, imported or typed",
      size: n`${GUESTS.label} characters in a question or an option, ${GUESTS.text} in an answer`,
      rows: n`${GUESTS.questions} questions with ${GUESTS.options} options each; ${GUESTS.guests} guests for one host`,
    },
    {
      input: "Hotel rooms and their guests",
      size: "as any table",
      rows: n`${lodging.MOST_ROOMS} rooms of up to ${lodging.MOST_BEDS} beds, ${lodging.MOST_GUESTS} guests for up to ${lodging.MOST_NIGHTS} nights`,
    },
    {
      input: "Pasted text, an old workbook (.xls, .et), a web page",
      size: "as any table",
      nesting: `${sheets.MAX_HTML_DEPTH} levels in a page`,
    },
    {
      input: "A Word document (.docx)",
      size: `as any table; ${size(sheets.MAX_WORD_BYTES)} of text and formatting, unpacked`,
      nesting: `${sheets.MAX_SHEETS} tables with different headings`,
    },
    { input: "A list of people", size: `${NAME_LIMIT} characters in a name` },
    { input: "A schedule that is imported into an event", rows: n`${MOST_IMPORTED} meetings` },
    { input: "Files that start a session", rows: n`${MOST_DROPPED} files at once, each within the limits of its kind` },
    {
      input: "A file dropped on a meeting or an agenda item: PDF, OFD, Word, Excel, PowerPoint, WPS, JPEG, PNG or WebP",
      size: `${PAPERS.fileMb} MB; it counts towards the ${PAPERS.eventMb} MB of the event's papers`,
      rows: n`${PAPERS.attachments} files for a meeting and its items`,
    },
    {
      input: "The PDF of a meeting's paper",
      size: `${PAPERS.fileMb} MB, and ${PAPERS.eventMb} MB for all of an event; ${PDF_WORK.seconds} s of processor time and ${PDF_WORK.memoryMb} MB to read it or to draw a page`,
      rows: n`${PAPERS.pages} pages; ${PAPERS.papers} papers in an event, each with ${PAPERS.versions} versions and ${PAPERS.copies} copies`,
    },
    { input: "The link to join a meeting", size: n`${JOIN_LIMITS.joinUrl} characters` },
    { input: "A pasted invitation to a video meeting", size: n`${LONGEST_INVITATION} characters` },
    {
      input: "The record of a meeting",
      size: n`${MINUTES.characters} characters under one item`,
      rows: n`${MINUTES.items} items, each with ${MINUTES.paragraphs} paragraphs and its latest ${MINUTES.versions} versions`,
    },
    { input: "A delegation's bulletin", size: n`${MINUTES.bulletin} characters` },
    {
      input: "A neighbour's busy times, as a feed or a file",
      size: `${NEIGHBOURS.mb} MB; a feed within ${NEIGHBOURS.seconds} s`,
      rows: n`${NEIGHBOURS.names} people and ${NEIGHBOURS.times} times, from ${NEIGHBOURS.daysBack} days ago to ${NEIGHBOURS.daysAhead} days ahead`,
    },
    {
      input: "A scheduled reminder",
      size: n`${MAILING_LIMITS.reminderWords} characters of your own`,
      rows: n`${MAILING_LIMITS.reminders} waiting in an event, up to ${MAILING_LIMITS.daysBefore} days before it`,
    },
    { input: "A test email", rows: n`${MAILING_LIMITS.testsPerHour} an hour for an account` },
    { input: "A unit's receipt", rows: n`${MOST_RECEIPT_LINES} people` },
    {
      input: "A pasted chain (接龙)",
      size: n`${CHAIN_LIMITS.characters} characters`,
      rows: n`${CHAIN_LIMITS.lines} lines`,
    },
    { input: "A pasted notice of holidays", size: n`${LONGEST_NOTICE} characters` },
    {
      input: "A calendar file of public holidays",
      size: n`${HOLIDAY_FILE.limitMb} MB; ${HOLIDAY_FILE.years} years, each with ${HOLIDAY_LIMITS.inYear} holidays of up to ${HOLIDAY_LIMITS.days} days; names are cut at ${HOLIDAY_LIMITS.name} characters`,
    },
    { input: "A list of seats at earlier sessions", rows: n`${MOST_PAST_SEATS} rows in a file` },
    { input: "A template of tasks", rows: n`${MOST_ITEMS} tasks` },
    {
      input: "A calendar or programme: .ics, frab XML or JSON",
      size: n`${size(programme.MAX_BYTES)}; ${programme.MAX_LINE} bytes in a line of a calendar`,
      rows: n`${programme.MAX_MEETINGS} meetings, ${programme.MAX_LINES} lines, ${programme.MAX_RULES} rules of repetition; JSON as below`,
      nesting: `${programme.MAX_DEPTH} levels`,
    },
    { input: "JSON: count sheets, rules, changes, halls, problems", ...json(JSON_LIMITS) },
    { input: "A hall", rows: n`${MAX_SEATS} seats, ${MAX_ROW} in a row` },
    { input: "A seating plan for `seat change` and `print`", ...json(PLAN_FILE_LIMITS) },
    { input: "An event file for `check` and `event import`, unpacked", ...json(COMMAND_LIMITS) },
    { input: "An event file through a page, unpacked", ...json(PAGE_LIMITS) },
    {
      input: "A problem for `arrange`",
      rows: n`${PROBLEM.meetings} meetings, ${PROBLEM.rooms} rooms, ${PROBLEM.grains} time grains, ${PROBLEM.people} people; meetings × grains ${PROBLEM.times}; meetings × rooms ${PROBLEM.places}; ${PROBLEM.length} grains in all meetings; ${PROBLEM.pairs} pairs of meetings that share a person`,
    },
    {
      input: "A problem for `dispatch`",
      size: n`${DISPATCH_JSON.mb} MB`,
      rows: n`${DISPATCH.requests} requests, ${DISPATCH.vehicles} vehicles; ${DISPATCH.points} points, or travel times between ${DISPATCH.travel} places; times, loads and coordinates up to ${DISPATCH.number}`,
    },
    {
      input: "A schedule for `conflicts`",
      rows: n`as its format allows. More than ${MOST_AT_ONCE} meetings at once in a room or for a person are one finding; alternatives are sought for ${MOST_ADVISED} findings`,
    },
    {
      input: "Names on the standard input of `names` and `rostrum`",
      size: n`${NAME_LINE_LIMITS.mb} MB; ${NAME_LINE_LIMITS.characters} characters in a line`,
      rows: n`${NAME_LINE_LIMITS.lines} names; ${MOST_ON_ROSTRUM} on a rostrum`,
    },
    { input: "A back-up", size: `any, it is read piece by piece; ${size(MAX_HEADER)} for its heading` },
  ],
  "What is kept": [
    {
      input: "Neighbours",
      rows: `${NEIGHBOURS.neighbours}, each with ${NEIGHBOURS.shared} shared people and ${NEIGHBOURS.feeds} feeds`,
    },
    { input: "Webhooks", rows: `${MOST_WEBHOOKS} addresses` },
    {
      input: "Screens",
      size: n`${CARD_PIXELS.most} pixels on each side of a name card`,
      rows: `${MOST_SCREENS} links`,
    },
    { input: "Signed scans", size: `${LARGEST_SCAN_MB} MB, as PDF`, rows: "one for a paper" },
    { input: "Files of a letter", size: `${LARGEST_ANNEX_MB} MB each`, rows: `${MOST_FILES} for a letter` },
    {
      input: "Files of a task",
      size: `${TASK_FILE_LIMITS.limitMb} MB each; by personal link ${TASK_FILE_LIMITS.linkMb} MB for a person and event`,
      rows: `${TASK_FILE_LIMITS.most} for a task`,
    },
    {
      input: "The venue's plan under a floor plan: PNG, JPEG, WebP, or the first page of a PDF",
      size: `${MAX_PICTURE_MB} MB, ${MAX_PICTURE_MEGAPIXELS} megapixels; stored with at most ${STORED_PICTURE_SIDE} pixels a side`,
      rows: `a room keeps ${SPARE_PICTURES} unused ones for undo`,
    },
    {
      input: "A logo: PNG, JPEG or WebP",
      size: `${LOGO_LIMITS.uploadMb} MB, ${LOGO_LIMITS.megapixels} megapixels; stored with at most ${LOGO_LIMITS.width} × ${LOGO_LIMITS.height} pixels and ${LOGO_LIMITS.storedKb} kB`,
    },
    { input: "Saved layouts", rows: `${MAX_NAMED_LAYOUTS} for a room` },
    {
      input: "Photographs of an incident",
      size: `${LARGEST_PHOTO_MB} MB each`,
      rows: `${MOST_PHOTOS} for an incident`,
    },
    {
      input: "Deleted rows that one undo brings back",
      size: n`${KEPT_ROWS_MB} MB; beyond it, undo names what is lost`,
    },
    { input: "Texts that are checked against the plan", size: n`${MOST_WORDING} characters in an event` },
    {
      input: "A run sheet",
      size: n`${MOST_WORDS} characters of script`,
      rows: n`${MOST_STEPS} steps, ${MOST_MARKS} presses`,
    },
    { input: "People who are picked from the directory", rows: n`${MOST_PICKED} at once; a longer list is imported` },
    { input: "Tasks", rows: n`${MOST_TASKS} in an event` },
    {
      input: "Reported problems",
      size: `${REPORTED.text} characters`,
      rows: `${REPORTED.perPerson} for a person and event`,
    },
    { input: "Buses", rows: n`${MOST_BUSES} in an event, with ${MOST_BUS_SEATS} seats each` },
    { input: "Sittings of meals", rows: n`${MOST_SITTINGS} in an event` },
    { input: "Letters", rows: n`${MOST_LETTERS} in an event` },
    {
      input: "Costs",
      rows: n`${MOST_COST_ITEMS} items and ${MOST_CORRECTIONS} corrections in an event, ${MOST_QUOTAS} quotas`,
    },
    {
      input: "A visit",
      size: `${visits.LARGEST_LETTER_MB} MB for the scan of its letter`,
      rows: n`${visits.MOST_VISIT_PEOPLE} people, ${visits.MOST_STOPS} rows of programme, ${visits.MOST_VISIT_RIDES} rides; ${visits.MOST_STANDARDS} standards in the office`,
    },
    { input: "Incidents", rows: n`${MOST_INCIDENTS} in an event, ${MOST_LINES} lines in each` },
    {
      input: "The handbook",
      rows: n`${MOST_HANDBOOK_NOTES} characters of notes; the last ${KEPT_PRINTS} prints of an edition`,
    },
    { input: "A list of cars, places or trips", rows: n`${MOST_IMPORTED_ROWS} rows in a file` },
    { input: "Odometer readings", rows: n`up to ${MOST_ODOMETER}, and ${MOST_TRIP_KM} km in one trip` },
    { input: "Car accounts", rows: n`${MOST_PRICES} prices; ${MOST_AMOUNT_FEN / 100} yuan in one entry` },
    { input: "Contingency plans", rows: n`${MOST_PLANS}, with ${MOST_NOTES} comments each` },
    { input: "A duty roster", rows: n`${MOST_SHIFTS} shifts; in the office's roster, only those to come count` },
    {
      input: "A rota",
      rows: n`${ROTA_LIMITS.shifts} shifts of up to ${ROTA_LIMITS.hours} hours and ${ROTA_LIMITS.needed} people, ${ROTA_LIMITS.helpers} helpers`,
    },
    { input: "The fleet", rows: n`${MOST_VEHICLES} vehicles of up to ${MOST_SEATS} seats, ${MOST_PLACES} places` },
    {
      input: "A request for a car",
      rows: n`${MOST_RIDERS} named riders, ${MOST_DAYS_AHEAD} days ahead, ${MOST_DAYS_AWAY} days away; ${MOST_OWN_REQUESTS} by one person's link`,
    },
    {
      input: "A change of the dispatch board",
      rows: n`${MOST_TRIPS_AT_ONCE} trips of ${MOST_STOPS} stops`,
    },
    { input: "The roll of veterans", rows: n`${MOST_VETERANS} people, with those who have died or left` },
    { input: "A follow-up ledger that is imported", rows: n`${LEDGER.most} items` },
    {
      input: "The columns that an import keeps with one record",
      rows: n`${KEPT_LIMITS.columns} columns of ${KEPT_LIMITS.text} characters`,
    },
    { input: "The answers and mended cells of one import", rows: n`${MOST_ANSWERS}` },
    {
      input: "A follow-up item",
      rows: n`${ITEM_LIMITS.steps} steps, ${ITEM_LIMITS.helpers} helpers, ${ITEM_LIMITS.checkPoints} check points`,
    },
    { input: "A round", rows: n`${MOST_ROUND_DAYS} days, ${MOST_TEAMS} teams` },
    {
      input: "A motion or a suggestion",
      size: n`a title of ${SUGGESTION.title} characters; a text of as many as the office sets, at most ${SUGGESTION.text}`,
      rows: n`${SUGGESTION.signers} signers, ${SUGGESTION.units} units; ${MOST_OWN_ITEMS} of one deputy in an intake; ${SUGGESTION.bulk} in one step of the desk`,
    },
    { input: "The plan of a year", rows: n`${YEAR_LIMITS.lines} lines` },
    { input: "Lessons of an event", rows: n`${LESSON_LIMITS.own} added by hand` },
    {
      input: "A reply to a suggestion",
      size: n`${REPLY_LIMITS.text} characters; ${REPLY_LIMITS.reason} for a promise or a reason`,
    },
    {
      input: "Word files of suggestions that are imported at once, also in zips",
      size: n`${sheets.MAX_FILE_BYTES / 2 ** 20} MB together; ${sheets.MAX_UNPACKED_BYTES / 2 ** 20} MB unpacked`,
      rows: n`${sheets.MAX_BATCH_FILES} files`,
    },
    { input: "Imported attendance, on its page", rows: n`${MOST_IMPORTED_RECORDS} rows, or marks of a grid` },
    { input: "An imported ledger of suggestions", rows: n`${REPLY_LIMITS.ledger} items` },
    { input: "A recurring meeting", rows: n`${MOST_SERIES_DATES} dates to come` },
    { input: "A recurring booking", rows: n`${MAX_BOOKED} dates` },
    {
      input: "A booking or single meeting, and each date of a recurring one",
      rows: n`${MOST_DAYS_BOOKED_AHEAD} days ahead, or fewer if “Book ahead at most (days)” is set so`,
    },
  ],
  Requests: [
    {
      input: "Any request",
      size: `${size(LARGEST_BODY)}; ${size(STRANGERS)} at once for all who are not signed in`,
      rate: "one user's requests take turns",
    },
    { input: "Files in a form of the office", size: `${UPLOAD_MB} MB together` },
    { input: "A form of a page that needs no session", size: size(LARGEST_FORM) },
    {
      input: "A request to the API",
      size: size(api.LARGEST_BODY),
      rows: n`${api.LARGEST_PAGE} rows in a page, ${MOST_IN_BATCH} people in a batch`,
      rate: `${api.REQUESTS_A_MINUTE} a minute for a token; ${MOST_TOKENS} tokens for an account`,
    },
    { input: "A form of a personal link", rate: `${PER_MINUTE} a minute for a person` },
    {
      input: "Registration by link",
      rate: n`${REGISTRATION.perSender} forms an hour from one IP address, and ${REGISTRATION.perAddress} confirmation emails a day to one address; ${REGISTRATION.undecided} entries of an event may await confirmation or approval; a list of ${REGISTRATION.listed} people takes no more`,
    },
    {
      input: "Links to choose a password",
      rate: `${PASSWORD_LINKS.perAccount} invitations and ${PASSWORD_LINKS.perAccount} resets an hour for an account; ${PASSWORD_LINKS.perNetwork} requests for a reset in ${WINDOW_MINUTES} minutes from an address`,
    },
    {
      input: "Signing in",
      rate: `in ${WINDOW_MINUTES} minutes, ${SIGN_IN.place} wrong passwords for an account from one place, ${SIGN_IN.account} for an account, ${SIGN_IN.address} from an address`,
    },
    {
      input: "Imports, documents and workbooks",
      rate: `${WAITING} waiting for a user; each is ended after ${LONGEST_ASIDE / 1000} s of processor time`,
    },
    {
      input: "A table that a page saves as a workbook",
      rows: n`${MAX_POSTED_CELLS} cells`,
      nesting: `${POSTED_LIMITS.depth} levels`,
    },
    { input: "A mail in the mailbox for bounces", size: `the first ${size(LARGEST_MAIL)} are read` },
  ],
}
