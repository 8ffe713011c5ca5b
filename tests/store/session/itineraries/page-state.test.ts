import { expect, test } from "vitest"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { setAgenda } from "@/lib/core/meetings/store/agenda"
import { db } from "@/lib/platform/db"
import { ownPageState } from "@/lib/workflows/personal-page/queries"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { publishUnchecked } from "@/tests/support/large-event"

freshDatabase()

test("a delegate's kept page ends with what stands on it, and outlasts changes of the draft", async () => {
  const { eventId, organiser, people, opening: meetingId } = await smallSession()
  const participationId = people.王伟 ?? ""
  const [link] = accepted(await linkTokensFor(organiser, eventId, [participationId]))
  const changesState = async (change: () => Promise<unknown>): Promise<boolean> => {
    const state = () => ownPageState(link?.path.replace("/p/", "") ?? "")
    const before = await state()
    await change()
    return (await state()) !== before
  }
  const ofEvent = (data: object) => () => db().event.update({ where: { id: eventId }, data })
  const items = [{ title: "听取报告", minutes: 30, speaker: "" }]
  expect({
    publish: await changesState(() => publishUnchecked(organiser, eventId, at("2027-01-12", "09:00"))),
    draft: await changesState(async () =>
      accepted(await setAgenda(organiser, { eventId, meetingId, revision: 0, items })),
    ),
    title: await changesState(ofEvent({ shortTitle: "二次会议" })),
    zone: await changesState(ofEvent({ zone: "Asia/Urumqi" })),
    settings: await changesState(ofEvent({ settings: { contactPhone: "0871-1234567" } })),
    erased: await changesState(() => db().$executeRaw`UPDATE "PlanVersion" SET snapshot = snapshot`),
  }).toEqual({ publish: true, draft: false, title: true, zone: true, settings: true, erased: true })
})
