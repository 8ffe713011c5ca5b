import { beforeAll, expect, test } from "vitest"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { roleNamedBy } from "@/lib/core/people/rules/heads"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { newestStep, turnStep } from "@/tests/support/row-steps"

freshDatabase()

let session: SmallSession
beforeAll(async () => {
  session = await smallSession("roles")
})

const roleOf = async (name) => (await db().participation.findUnique({ where: { id: session.people[name] } })).groupRole
const edit = async (name, patch) =>
  accepted(await updateParticipant(session.organiser, { eventId: session.eventId, id: session.people[name], patch }))

test.each(["团长", "副团长", "代表团团长", "", "常务副团长", "某部团长", "组长"])(
  "the duty %j is read once, as the rules read it",
  async (duty) => {
    await edit("赵四", { duty })
    expect(await roleOf("赵四")).toBe(roleNamedBy(duty))
  },
)

test("a chosen role outlasts the duty, is undone, and counts in scopes and published plans", async () => {
  const heads = async () => [
    ...resolveScope([{ role: "ATTEND", kind: "HEADS", ref: "" }], indexRoster(await participantsOf(session.eventId))),
  ]
  await edit("赵四", { duty: "团长", groupRole: "MEMBER" })
  await edit("王伟", { groupRole: "HEAD" })
  const step = await newestStep()
  accepted(await turnStep(session.organiser, step, false))
  expect(await roleOf("王伟")).toBeNull()
  accepted(await turnStep(session.organiser, step, true))
  await edit("王伟", { duty: "团长（兼）" })
  expect(await heads()).toEqual([session.people.王伟])
  await published(session)
  const { people } = (await latestPublished(db(), session.eventId)).snapshot
  expect(people.flatMap(({ name, groupRole }) => (groupRole ? `${name} ${groupRole}` : [])).sort()).toEqual([
    "王伟 HEAD",
    "赵四 MEMBER",
  ])
})
