import { expect, test } from "vitest"
import { membersOn } from "@/lib/core/directory/queries/bodies"
import { replaceMemberInput } from "@/lib/core/directory/schema/inputs"
import { endMember, replaceMember } from "@/lib/core/directory/store/members"
import { db } from "@/lib/platform/db"
import { atForm } from "@/tests/store/workflows/late-change/busy-session"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "../people/office"
import { bodyWith } from "./office"

freshDatabase()

test("a successor takes the place that the list's 序号 gave", async () => {
  const actor = await makeUser("clerk", "ORGANISER")
  const { bodyId, member } = await bodyWith(actor, "常委会", "序号,姓名\n1,丁慧敏\n2,万志强\n3,卞立新")
  const successor = { memberId: member("万志强").id, fromDay: "2027-01-10", person: { name: "陶思远", sex: "" } }
  accepted(await replaceMember(actor, replaceMemberInput.parse(successor)))
  expect((await membersOn(actor, bodyId, "2027-01-10")).map(({ name }) => name)).toEqual(["丁慧敏", "陶思远", "卞立新"])
})

test("leaving a body names the memberships that rest on it and go on", async () => {
  const actor = await makeUser("admin", "ADMINISTRATOR")
  const { id: personId } = await db().person.create({ data: { name: "祁峰" } })
  const join = async (name: string, kind: string) => {
    const { id: bodyId } = await db().body.create({ data: { name, kind } })
    return (await db().bodyMember.create({ data: { bodyId, personId } })).id
  }
  const congress = await join("区人大", "congress")
  const standing = await join("常委会", "standing")
  const chairpersons = await join("主任会议", "chairpersons")
  await join("读书会", "list")
  const asked = async (memberId: string) =>
    (await atForm(() => endMember(actor, { memberId, untilDay: "2027-03-20" }))).asked.match(/(?<=仍是).+?(?=的成员)/g)
  expect(await asked(congress)).toEqual(["常委会", "主任会议"])
  expect(await asked(standing)).toEqual(["主任会议"])
  expect(await asked(chairpersons)).toBeNull()
  expect(await asked(standing)).toBeNull()
})
