import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { mayEditOffice } from "@/lib/core/office/policy"
import { lockOfficeSettings, storeOfficeSettings } from "@/lib/core/office/store/settings"
import { roomInput } from "@/lib/core/venues/schema"
import { lockVenues } from "@/lib/core/venues/store/open"
import { writeRoom } from "@/lib/core/venues/store/room"
import { venueNamed } from "@/lib/core/venues/store/venue"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { mayHoldMeetings } from "../policy"
import { possibleCheckers } from "../queries/meeting"
import type { AddRoomInput } from "../schema"

/** Adds a room that the form lacks, and its venue if that is new. Changing a room stays with those who edit venues. */
export const addRoom = (
  actor: UserActor,
  { venue, name, layout, capacity }: AddRoomInput,
): Promise<Outcome<{ id: string }>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ id: string }>> => {
    if (!mayHoldMeetings(actor)) return refuse({ code: "not_allowed" })
    await lockVenues(tx)
    const venueId = await venueNamed(tx, actor, venue)
    return writeRoom(tx, actor, roomInput.parse({ venueId, name, layouts: [{ layout, capacity }] }))
  })

/** Names who checks the notices of small meetings for the whole office; "" = nobody does. */
export const setMeetingChecker = (actor: UserActor, { checkerId }: { checkerId: string }): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    const possible = await possibleCheckers(tx)
    const nameOf = (userId: string): string => possible.find(({ id }) => id === userId)?.name ?? ""
    if (checkerId !== "" && nameOf(checkerId) === "") return refuse({ code: "no_such_account" })
    const settings = await lockOfficeSettings(tx)
    await storeOfficeSettings(tx, { ...settings, meetingCheckerId: checkerId })
    await writeAudit(tx, actor, {
      action: "office.update",
      subject: { kind: "office", id: "office", title: settings.name },
      before: { meetingCheckerId: nameOf(settings.meetingCheckerId) },
      after: { meetingCheckerId: nameOf(checkerId) },
    })
    return accept(null)
  })
