import { expect, test } from "vitest"
import {
  addMembersInput,
  addPersonInput,
  createBodyInput,
  replaceMemberInput,
  unitInput,
  updateBodyInput,
  updatePersonInput,
} from "@/lib/core/directory/schema/inputs"
import { archiveBody, createBody, deleteBody, updateBody } from "@/lib/core/directory/store/bodies"
import { addMembers, endMember, removeMember, replaceMember } from "@/lib/core/directory/store/members"
import { mergePersons } from "@/lib/core/directory/store/merge"
import { addPerson, updatePerson } from "@/lib/core/directory/store/people"
import { mergeUnits, saveUnit } from "@/lib/core/directory/store/units"
import { openOffice } from "@/lib/core/events/store/office"
import { db } from "@/lib/platform/db"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { officeHistoryFor } from "@/lib/workflows/undo/queries/list"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { expectWayBack, newestStep, turnStep, undoNewest } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { bodyWith, importInto } from "./office"

freshDatabase()

const person = (name: string) => db().person.findFirstOrThrow({ where: { name } })
const memberId = async (name: string) => (await db().bodyMember.findFirstOrThrow({ where: { person: { name } } })).id

test("each change of the directory, also an import and a merge of units, is one step that goes back and forth", async () => {
  const actor = await makeUser("keeper", "ORGANISER")
  await openOffice()
  const bodyId = async () => (await db().body.findFirstOrThrow()).id
  const imported = async (list: string) => ({ ok: Boolean(await importInto(actor, await bodyId(), list)) })
  await expectWayBack(actor, [
    () => createBody(actor, createBodyInput.parse({ name: "常委会", kind: "standing" })),
    () => imported("姓名,单位,手机\n卫长青,财政局,13900000001\n邓小舟,县财政局,13900000002"),
    () => imported("姓名,单位,职务,手机\n卫长青,财政局,局长,13900000001\n石梅,农业局,,13900000003"),
    () => addPerson(actor, addPersonInput.parse({ name: "高远", unit: "农业局" })),
    async () => updatePerson(actor, updatePersonInput.parse({ personId: (await person("高远")).id, name: "高原" })),
    () => saveUnit(actor, unitInput.parse({ before: "农业局", name: "农业农村局", otherNames: ["农办"] })),
    () => mergeUnits(actor, { kept: "县财政局", gone: "财政局" }, NOW),
    async () => endMember(actor, { memberId: await memberId("石梅"), untilDay: "2027-01-01" }),
    async () =>
      replaceMember(
        actor,
        replaceMemberInput.parse({
          memberId: await memberId("邓小舟"),
          fromDay: "2027-01-03",
          person: { name: "钱进" },
        }),
      ),
    async () => removeMember(actor, { memberId: await memberId("卫长青") }),
    async () => archiveBody(actor, { bodyId: await bodyId(), archived: true }, NOW),
    async () => deleteBody(actor, { bodyId: await bodyId() }),
  ])
})

test("undo makes nobody a member twice, deletes nobody who is in use, and leaves a merge of persons to the split", async () => {
  const actor = await makeUser("careful", "ORGANISER")
  const { bodyId, member } = await bodyWith(actor, "主任会议", "姓名\n马原\n马源")
  const imported = await newestStep()
  const { personId } = member("马原")
  accepted(await endMember(actor, { memberId: await memberId("马原"), untilDay: "2026-06-30" }))
  const ended = await newestStep()
  accepted(await addMembers(actor, addMembersInput.parse({ bodyId, personIds: [personId], fromDay: "2026-09-01" })))
  expect(await turnStep(actor, ended)).toMatchObject({
    refusal: { code: "step_blocked", what: "named", name: actor.name },
  })
  accepted(await turnStep(actor, imported))
  expect(await db().person.findMany({ where: { name: { in: ["马原", "马源"] } } })).toMatchObject([{ name: "马原" }])
  const { personId: double } = accepted(await addPerson(actor, addPersonInput.parse({ name: "诸葛云" })))
  accepted(await mergePersons(actor, { keptId: personId, goneIds: [double] }, NOW))
  expect(codeOf(await undoNewest(actor))).toBe("step_final")
})

test("a step is its maker's and the administrator's, only while they see its body, and goes when its person is erased", async () => {
  const [maker, colleague, administrator] = [
    await makeUser("maker", "ORGANISER"),
    await makeUser("colleague", "CLERK"),
    await makeUser("chief", "ADMINISTRATOR"),
  ]
  const { bodyId } = await bodyWith(maker, "专项小组", "姓名\n欧阳秘", { restricted: true })
  accepted(await endMember(maker, { memberId: await memberId("欧阳秘"), untilDay: "2026-06-30" }))
  const ended = await newestStep()
  const shown = async (actor) =>
    JSON.stringify((await officeHistoryFor(actor, 1)).entries.map(({ step }) => step.title)).includes("欧阳秘")
  expect([await shown(maker), await shown(colleague), await shown(administrator)]).toEqual([true, false, true])
  expect(codeOf(await turnStep(colleague, ended))).toBe("no_such_step")
  accepted(
    await updateBody(
      administrator,
      updateBodyInput.parse({ bodyId, name: "专项小组", kind: "standing", restricted: true }),
    ),
  )
  expect(codeOf(await turnStep(maker, ended))).toBe("no_such_step")
  accepted(await turnStep(administrator, ended))
  const { id } = await person("欧阳秘")
  accepted(await eraseUnlisted(administrator, { personId: id, name: "欧阳秘" }))
  expect(JSON.stringify(await db().step.findMany({ select: { words: true, data: true } }))).not.toMatch(
    new RegExp(`${id}|欧阳秘`),
  )
})
