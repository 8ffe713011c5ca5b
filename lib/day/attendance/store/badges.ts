import QRCode from "qrcode"
import type { z } from "zod"
import { linkPath, linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { paletteOf } from "@/lib/core/branding/rules/palette"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf, eventTraits, hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { strokeOrder } from "@/lib/core/people/rules/name-order"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { isHere, occasionsOfEvent } from "@/lib/core/presence/rules/is-here"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { loadPrintBrand } from "@/lib/session/documents/queries/brand"
import { layOutBadges, usualBadgeStock } from "@/lib/session/documents/rules/badge-layout"
import type { BadgeSheets, BadgeStock } from "@/lib/session/documents/schema/badges"
import type { ReportBlock } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { loadUnlistedHolderIds } from "@/lib/session/shifts/queries/desk"
import { loadOtherDays } from "../queries/badge-days"
import { asWearers, badgeDays, badgeFace, badgeMark, byGroup, daysOnBadge } from "../rules/badges"
import { checkInCode } from "../rules/codes"
import type { attendancePaperInput } from "../schema/inputs"

type BadgeChoices = Pick<z.output<typeof attendancePaperInput>, "person" | "stock" | "order">

const SEAL_RED = "#b3261e"

/** A congress's small badges keep their plain form, unless it has a logo or a colour. */
async function layOut(
  event: EventHead,
  asked: BadgeStock | undefined,
  badges: BadgeSheets["badges"],
): Promise<ReportBlock> {
  const isCongress = eventTraits(event).followsCongressRules
  const stock = asked ?? usualBadgeStock(isCongress)
  const { logo, palette } = await loadPrintBrand(event)
  if (isCongress && stock === "86x56" && !logo && !palette) return { kind: "badges", event: event.title, badges }
  const brand = { logo, palette: palette ?? paletteOf(isCongress ? SEAL_RED : "") }
  return { kind: "badgeSheets", event: event.title, ...layOutBadges(stock), brand, badges }
}

/** Badges with the check-in code of everybody, helpers too, who is not away for the rest of the event, or of one person. Only for those who may issue links; missing ones are made. */
export async function printBadges(
  actor: UserActor,
  eventId: string,
  { person: only, stock, order }: BadgeChoices,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const event = (await eventFor(actor, eventId))?.event
  if (!event) return refuse({ code: "no_such_event" })
  const { presence, meetings } = await stateOfEvent(eventId)
  const rest = occasionsOfEvent(event, meetings, when.now)
  const helperIds = hasGuestList(event) ? await loadUnlistedHolderIds(db(), eventId) : []
  const helpers = helperIds.length > 0 ? await groupedPeople(eventId, db(), helperIds) : []
  const everybody = [...stillListed(await groupedPeople(eventId)), ...helpers]
  const wearers = asWearers(everybody, await meetingPlansOf(eventId), event).filter(({ id }) =>
    only ? id === only : isHere(presence, id, rest),
  )
  if (wearers.length === 0) return refuse({ code: "nothing_to_print" })
  const people = order === "name" ? strokeOrder(wearers, event.settings) : byGroup(wearers)
  const ids = people.map(({ id }) => id)
  const links = await linkTokensFor(actor, eventId, ids)
  if (!links.ok) return links
  const tokens = new Map(links.value.map((link) => [link.participationId, link.path.slice(linkPath("").length)]))
  const absentDays = await loadOtherDays(db(), event)
  const t = wordsFor(when.locale, "attendance")
  const badges = await Promise.all(
    people.map(async (person) => {
      const { category, name, line } = badgeFace(person)
      const code = checkInCode(linkTokenHash(tokens.get(person.id) ?? ""))
      return {
        title: t(`badge.${category}`, { assembly: assemblyOf(event) }),
        standsOut: category !== "DEPUTY",
        name,
        line,
        days: badgeDays(event, absentDays.get(person.id) ?? [], t, when.locale),
        code,
        qr: await QRCode.toString(code, { type: "svg", margin: 0 }),
      }
    }),
  )
  const report = { title: t("paper.badges"), subtitle: "", blocks: [await layOut(event, stock, badges)] }
  const all = eventDays(event).map(({ iso }) => iso)
  const days = ids.map((id) => daysOnBadge(all, absentDays.get(id)).join(" "))
  // The join leaves out whoever was taken off the list meanwhile.
  const onceMade = () => db().$executeRaw`
    INSERT INTO "PrintedBadge" ("participationId", mark, days)
    SELECT id, mark, days FROM unnest(${ids}::text[], ${people.map(badgeMark)}::text[], ${days}::text[]) AS made(id, mark, days)
    JOIN "Participation" USING (id) ON CONFLICT ("participationId") DO UPDATE SET mark = excluded.mark, days = excluded.days`
  return handOutReport(actor, event, { report, people: ids, onceMade }, when)
}
