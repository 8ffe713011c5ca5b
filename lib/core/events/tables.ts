import { z } from "zod"
import { asStored, code, day, id, inEvent, leftOut, of, perhaps, prose, whole } from "@/lib/kernel/tables/columns"
import { localTable, planTable } from "@/lib/kernel/tables/table"
import { nextSettings, nextShortTitle } from "./rules/next-session"
import { EVENT_KINDS, eventDetails, eventSettings } from "./schema"

const details = eventDetails.shape

export const eventTables = {
  Event: planTable(
    {
      id,
      title: prose(details.title),
      shortTitle: prose(details.shortTitle),
      startsOn: day(details.startsOn),
      endsOn: day(details.endsOn),
      zone: code(details.zone),
      settings: asStored(prose(eventSettings)),
      draftRevision: whole,
      kind: code(z.enum(EVENT_KINDS).default("event")),
      bodyId: leftOut(perhaps("Body")),
      venueId: leftOut(perhaps("Venue")),
    },
    {
      internal: "createdAt archivedAt number shared repliesAfter repliesThrough",
      nextTime: (event, next) => {
        const title = next.title || event.title
        const shortTitle = next.title ? nextShortTitle(event, title) : event.shortTitle
        return { title, shortTitle, settings: nextSettings(eventSettings.parse(event.settings), title) }
      },
      anonymous: ({ settings }) => ({
        settings: {
          ...eventSettings.parse(settings),
          contactName: "",
          contactPhone: "",
          sortAs: {},
          strokeOverrides: {},
        },
      }),
    },
  ),
  EventMember: localTable({ ...inEvent, userId: of("User") }, { unique: [["eventId", "userId"]], internal: "areas" }),
}
