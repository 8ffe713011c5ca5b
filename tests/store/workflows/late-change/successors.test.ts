// @module-tag long
import { expect, it } from "vitest"
import { findCandidates } from "@/lib/core/names/rules/candidates"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { addPerson } from "../publishing/session"
import { lateDesk } from "./desk"

freshDatabase()

it("a long list of successors is searched, reaches everybody, and preselects no chair", async () => {
  const { session, idOf, asked, desk } = await lateDesk()
  const { id: groupId } = await db().group.findFirstOrThrow({ where: { eventId: session.eventId } })
  const names = [..."赵钱孙周吴郑冯陈褚"].flatMap((surname) => [..."春夏秋冬平"].map((given) => `${surname}${given}生`))
  for (const name of names) await addPerson(session.eventId, name, groupId, false)
  const { lines } = await desk(
    asked({ what: "leave", who: idOf("李龚"), scope: "event", reason: "住院", approvedBy: "主任" }),
  )
  const { choice } = lines.answers.flatMap((part) => part.lines).find(({ key }) => key.startsWith("CHAIR")) ?? {}
  expect(choice?.value).toBe("")
  const found = (query: string) => findCandidates(choice?.people ?? [], query)[0]?.name
  expect(names.map(found)).toEqual(names)
  expect(found("wangwei")).toBe("王伟")
})
