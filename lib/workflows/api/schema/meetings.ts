import { z } from "zod"
import { EVENT_KINDS, idInput } from "@/lib/core/events/schema"
import { REPLY_STATES } from "@/lib/core/guest-list/schema"
import { MEETING_PHASES } from "@/lib/core/meeting-state/schema"
import { joinInputs } from "@/lib/core/meetings/schema/joining"
import { CATEGORIES } from "@/lib/core/people/schema/fields"
import { LONGEST_AGENDA_ITEM, MOST_AGENDA_ITEMS, MOST_PEOPLE } from "@/lib/workflows/small-meetings/schema"
import { idOf, instant, isoDate, pageOf, period, text, withExternalId, withRevision } from "./common"
import { times } from "./rooms"

export const eventRow = z.object({
  id: z.string(),
  kind: z
    .string()
    .describe("`event` for a session and the like, `meeting` for the frame of one small meeting, or `visit`."),
  title: z.string(),
  shortTitle: z.string(),
  startsOn: isoDate,
  endsOn: isoDate,
  zone: z.string(),
  bodyId: z.string().nullable(),
  archived: z.boolean(),
  publishedVersion: z.int().nullable(),
})
export const eventFilter = z.object({ kind: z.enum(EVENT_KINDS).exclude(["office"]).optional() })

export const participantRow = z
  .object({
    id: z.string().describe("Of the person's place in this event."),
    personId: z.string(),
    name: z.string(),
    unit: z.string(),
    post: z.string(),
    category: z.enum(CATEGORIES),
    group: z.string().describe("Their delegation or work group."),
    reply: z
      .enum(REPLY_STATES)
      .optional()
      .describe(
        "ASKED: their request to be away awaits approval. WAITING: the event is full. Left out for an account that may not read replies.",
      ),
    days: z
      .array(z.string())
      .describe("The ISO days on which they come. They also attend their `choices` on other days."),
    choices: z
      .array(
        z.object({
          questionId: z.string(),
          question: z.string(),
          option: z.string(),
          meetingIds: z.array(z.string()),
          waiting: z.boolean(),
        }),
      )
      .describe("The sessions that they have signed up for."),
    guestOfPersonId: z.string().nullable().describe("The person in whose party they come."),
    diet: z.string().optional().describe("Private."),
    accessNeeds: z.string().optional().describe("Private."),
    answers: z
      .array(z.object({ questionId: z.string(), question: z.string(), answer: z.string() }))
      .optional()
      .describe("Private. Their meal and their other answers."),
  })
  .meta({ id: "Participant" })

export const meetingRow = z.object({
  id: z.string(),
  eventId: z.string(),
  parentId: z.string().nullable(),
  small: z.boolean().describe("A meeting of its own, and no part of a larger event."),
  title: z.string(),
  kind: z.string(),
  startsAt: instant.nullable(),
  endsAt: instant.nullable(),
  roomId: z.string().nullable(),
  otherRoomIds: z.array(z.string()).describe("The rooms that it takes besides the main one."),
  joinUrl: z
    .string()
    .describe(
      "Where invitees join online, or empty. Show it to nobody else. All four joining details are empty unless the token's account organises or checks the meeting.",
    ),
  joinNumber: z.string().describe("The meeting number of the video service."),
  joinPasscode: z.string(),
  joinDialIn: z.string().describe("One phone number to dial, with its code."),
  agenda: z.array(z.string()),
  note: z.string(),
  description: z.string().describe("What the programme says about it. Plain text."),
  track: z.string().describe("The name of its track in the programme, or empty."),
  state: z.enum(MEETING_PHASES),
  cancelled: z.boolean(),
  revision: z.int(),
})
export const meetingFilter = period.extend({ eventId: idInput.optional(), roomId: idInput.optional() })

const meetingFields = z.strictObject({
  title: text(120).min(1),
  roomId: idOf("a room").nullable().optional().describe("The id of a room. A meeting without one needs a `joinUrl`."),
  ...joinInputs,
  joinUrl: joinInputs.joinUrl.describe(
    "An http or https address at which invitees join online. Empty removes it. Another link drops the joining details that are not sent with it.",
  ),
  ...times,
  personIds: z.array(idInput).max(MOST_PEOPLE).optional().describe("Who attends (出席), by rank."),
  observerIds: z.array(idInput).max(MOST_PEOPLE).optional().describe("Who sits in (列席)."),
  chairId: idInput.optional().describe("One of those who come. Without it the first of them chairs."),
  agenda: z.array(text(LONGEST_AGENDA_ITEM).min(1)).max(MOST_AGENDA_ITEMS).optional(),
  assignsSeats: z
    .boolean()
    .optional()
    .describe(
      "Whether people get seats in its room. The default is that of the form: only government offices in China assign seats.",
    ),
  note: text(2000).optional(),
  contactName: text(50).optional(),
  contactPhone: text(30).optional(),
  ...withExternalId,
})
export const newMeeting = meetingFields.extend({
  bodyId: idInput.optional().describe("The body whose meeting it is. Its members come, before `personIds`."),
})
export const meetingChange = meetingFields.partial().extend(withRevision)

export const noticeResult = z.object({
  people: z.int().describe("How many were told. 0 when nothing has changed since the last notice."),
  checkerName: z.string().nullable().describe("Who has to check it before it goes out."),
})

export const seatPage = pageOf(
  z
    .object({
      personId: z.string(),
      name: z.string(),
      unit: z.string(),
      post: z.string(),
      seatId: z.string(),
      section: z.string(),
      row: z.string(),
      label: z.string(),
    })
    .meta({ id: "Seat" }),
).extend({ version: z.int().describe("The published version that has these seats.") })
