import { type BodyKind, bodySettings, type MemberPlace } from "@/lib/core/directory/schema/body"
import { insertBody, saveBodySettings } from "@/lib/core/directory/store/bodies"
import { bodyFromEvent } from "@/lib/core/directory/store/event-people"
import { insertMembers } from "@/lib/core/directory/store/members"
import { saveUnit } from "@/lib/core/directory/store/units"
import { leaderOrderFor } from "@/lib/core/rank/queries/leaders"
import { confirmLeaderOrder } from "@/lib/core/rank/store/confirm"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { must } from "../must"
import { type DemoOffice, type Listed, listedIn } from "../office"
import { roomId } from "../own-room"
import { COMMITTEE_ROOM } from "./premises"

const TERM = "第十九届"
const SHORT_NAMES = { 县人大常委会: "县人大", 县人民政府: "县政府", 县人民法院: "县法院" }

type Member = Listed & Partial<MemberPlace>

async function makeBody(
  { organiser, clerk }: DemoOffice,
  kind: BodyKind,
  name: string,
  members: Member[],
): Promise<string> {
  const made = await inTransaction(async (tx) => {
    const term = kind === "staff" ? "" : TERM
    const body = must(name, await insertBody(tx, organiser, { name, kind, term, keeperIds: [clerk.id] }))
    const people = members.map((member) => ({
      role: "",
      rank: null,
      category: "DEPUTY" as const,
      delegation: "",
      ...member,
    }))
    must(name, await insertMembers(tx, organiser, body, people, { fromDay: "", untilDay: null }))
    return accept(body.id)
  })
  return must(name, made)
}

/** The office's bodies, leaders and units, from the people of the coming session. */
export async function directory(office: DemoOffice): Promise<void> {
  const { organiser, checker, clerk } = office
  const { eventId } = office.session
  const congress = { name: "云溪县人民代表大会", kind: "congress" as const, term: TERM, keeperIds: [clerk.id] }
  must("congress", await bodyFromEvent(organiser, { eventId, category: "DEPUTY", ...congress }))

  const deputies = await listedIn(eventId, "DEPUTY")
  const chairs = deputies
    .slice(0, 5)
    .map((deputy, index) => ({ ...deputy, role: index === 0 ? "主任" : "副主任", rank: index + 1 }))
  const members = deputies.slice(6, 24).map((deputy) => ({ ...deputy, role: "委员" }))
  const bodyId = await makeBody(office, "standing", "云溪县人大常委会", [...chairs, ...members])
  const rules = { secondPerson: "yes", checkerId: checker.id, roomId: await roomId(COMMITTEE_ROOM), series: "云人常" }
  must(
    "rules",
    await saveBodySettings(organiser, { bodyId, settings: bodySettings.omit({ absences: true }).parse(rules) }),
  )
  await makeBody(office, "chairpersons", "主任会议", chairs)
  await makeBody(office, "staff", "常委会机关工作人员", (await listedIn(eventId, "STAFF")).slice(0, 12))
  const { shown } = must("leaders", (await leaderOrderFor(organiser, office.now)) ?? undefined)
  const personIds = chairs.map(({ personId }) => personId)
  must("order of leaders", await confirmLeaderOrder(organiser, { personIds, shown }, office.now))

  for (const [name, shortName] of Object.entries(SHORT_NAMES)) {
    const liaison = await db().person.findFirstOrThrow({ where: { unit: name }, orderBy: { phone: "asc" } })
    must(
      name,
      await saveUnit(organiser, {
        before: name,
        name,
        shortName,
        otherNames: [`云溪${name}`],
        liaisonIds: [liaison.id],
      }),
    )
  }
}
