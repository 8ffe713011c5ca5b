import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { checkVersion } from "@/lib/workflows/publishing/store/check"
import { publishVersion } from "@/lib/workflows/publishing/store/publish"
import { switchOn } from "@/tests/store/core/channels/sending"
import { freshDatabase } from "@/tests/support/database"
import { reviewChange } from "@/tests/support/late-change"
import { accepted } from "../publishing/flow"
import { atForm } from "./busy-session"
import { lateDesk, later } from "./desk"

freshDatabase()

test("somebody whose joining is undone is told by the correction, and the user is not asked to tell them", async () => {
  const { session, asked, confirm } = await lateDesk()
  const { eventId, organiser } = session
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.org" })
  const publish = async ({ versionId }, now: Date) => {
    accepted(await checkVersion(session.checker, versionId, now))
    accepted(await publishVersion(organiser, versionId, now))
  }
  const joined = accepted(await confirm(asked({ what: "joins", name: "韩雪梅", category: "DEPUTY" })))
  const { changeId } = joined
  await publish(joined, later(5))
  await db().person.updateMany({ where: { name: "韩雪梅" }, data: { email: "han@example.org" } })
  const undoing = await atForm(() => editPlan(undoChange)(organiser, { eventId, changeId }, later(6)))
  expect(undoing.asked).not.toContain("另行告知")
  await undoing.agree()
  await publish(accepted(await reviewChange(organiser, { eventId, changeId }, later(7))), later(7))
  const where = { payload: { path: ["to"], equals: "han@example.org" } }
  expect(await db().outboxMessage.findMany({ where })).toMatchObject([{ kind: "change" }])
})
