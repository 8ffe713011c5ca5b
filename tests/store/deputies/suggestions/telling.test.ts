import { addDays } from "date-fns"
import { expect, test } from "vitest"
import { handOverInput } from "@/lib/deputies/suggestions/schema/inputs"
import { acceptItems } from "@/lib/deputies/suggestions/store/check"
import { handOver } from "@/lib/deputies/suggestions/store/hand-over"
import { saveOwnDraft } from "@/lib/deputies/suggestions/store/own-draft"
import { db } from "@/lib/platform/db"
import { recordSummaryFor, untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { draftOf, EARLY, handedIn, LATE, sessionWithIntake, step } from "./session"

freshDatabase()

test("a hand-over is one record for the deputies and one for the units, and says so when they lapse untold", async () => {
  const session = await sessionWithIntake("1")
  const { organiser } = session
  await db().person.updateMany({ data: { email: "" } })
  const liaison = await db().person.create({ data: { name: "周联" } })
  await db().unit.create({ data: { name: "县交通局", liaisonId: liaison.id } })
  const itemIds = [
    await handedIn(session, [0], { title: "关于修路的建议" }),
    await handedIn(session, [0], { title: "关于修桥的建议" }),
    await handedIn(session, [1], { title: "关于公交的建议" }),
  ]
  accepted(await acceptItems(organiser, { itemIds, subject: "" }, LATE))
  const input = { itemIds, day: "2027-01-14", supervisorId: organiser.id, mode: "alone", unit: "县交通局" }
  accepted(await handOver(organiser, handOverInput.parse(input), LATE))

  const { matters } = await untoldFor(organiser, LATE)
  const named = (text: string): string => /关于(..)的建议/.exec(text)?.[1] ?? ""
  const said = matters.map(({ open }) =>
    open
      .map(({ words }) =>
        words.lines
          .map(({ text }) => named(text))
          .sort()
          .join(),
      )
      .sort(),
  )
  expect(said.sort()).toEqual([["修桥,修路", "公交"], ["修桥,修路,公交"]])
  expect(matters.map(({ title }) => named(title))).toEqual(["", ""])

  expect(await recordSummaryFor(organiser, LATE)).toEqual({ lapsed: 0 })
  expect(await recordSummaryFor(organiser, addDays(LATE, 15))).toEqual({ lapsed: 3 })
})

test("a call to sign ends with the signature, and for the others when nobody can sign any more", async () => {
  const session = await sessionWithIntake("2")
  const { organiser, deputy } = session
  await db().person.updateMany({ data: { email: "" } })
  const draft = draftOf(session, { invited: [1, 2].map((at) => deputy(at).personId) })
  accepted(await saveOwnDraft(deputy(0), draft, EARLY))
  const called = async (): Promise<string[]> =>
    (await untoldFor(organiser, EARLY)).matters
      .flatMap(({ open }) => open)
      .filter(({ words }) => words.lines.some(({ text }) => text.includes("邀请您联名")))
      .map(({ personId }) => personId)
  expect(await called()).toHaveLength(2)
  accepted(await step(deputy(1), draft.itemId, "sign"))
  expect(await called()).toEqual([deputy(2).personId])
  accepted(await step(deputy(0), draft.itemId, "handIn"))
  accepted(await acceptItems(organiser, { itemIds: [draft.itemId], subject: "" }, EARLY))
  expect(await called()).toEqual([])
})
