// Somebody is put on the list or taken off it, or stays on it as another.

import * as directory from "@/app/(office)/directory/actions"
import * as people from "@/app/(office)/events/[eventId]/people/actions"
import { settleOffersAction, takePersonsAction } from "@/app/(office)/events/[eventId]/people/directory/actions"
import { saveRanksAction } from "@/app/(office)/events/[eventId]/people/ranks/actions"
import { offersFor } from "@/lib/core/directory/queries/offers"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { accepted } from "../../publishing/flow"
import { linesOfToday } from "./named"
import { inHistory } from "./publishing"
import type { Place } from "./reading"
import { csv, DELEGATIONS } from "./session"
import { atDesk, type Done, present, type Scene, type Step, step } from "./step"
import { isForImports, member, membershipOf, YESTERDAY } from "./steps-absence"
import { byApi, press } from "./ways"

const newcomer = ({ number }: Scene) => ({ name: `欧阳新${number}`, post: "副主任", email: `new${number}@example.cn` })
const leader = (scene: Scene): Place => scene.pick(present(scene).filter(({ rank }) => rank !== null))

/** The list keeps whoever was at a closed meeting. */
const removable = (scene: Scene): Place => {
  const closed = scene.reading.meetings.find((meeting) => meeting.closed)
  const wasThere = ({ personId }: Place): boolean =>
    scene.reading.holdings.some((holding) => holding.personId === personId && holding.meetingId === closed.id)
  return member(scene, (place) => place.rank === null && !isForImports(place) && !wasThere(place))
}

const otherGroup = async (scene: Scene, { groupId }: Place, except = "") =>
  scene.pick(
    await db().group.findMany({
      where: { kind: "DELEGATION", id: { not: groupId }, name: { not: except } },
      orderBy: { position: "asc" },
    }),
  )

async function onList(scene: Scene, who: Place, act: () => Promise<unknown>): Promise<Done> {
  return { about: [who.personId], inDraft: true, undo: await inHistory(scene, act) }
}

/** An addition cannot be undone once the person has had a notice, so a newcomer is taken back by removing them. */
async function adding(scene: Scene, act: () => Promise<unknown>): Promise<Done> {
  const { organiser, eventId } = scene
  await act()
  const { id } = await db().participation.findFirstOrThrow({
    where: { eventId, person: { email: newcomer(scene).email } },
  })
  return { inDraft: true, undo: () => press(organiser, people.deleteParticipantsAction, { eventId, ids: [id] }) }
}

const edited = (scene: Scene, who: Place, patch: object): Promise<Done> =>
  onList(scene, who, () =>
    press(scene.organiser, people.updateParticipantAction, { eventId: scene.eventId, id: who.id, patch }),
  )

/** Imports a list of one person. */
export async function importPerson({ organiser, eventId }: Scene, cells: Record<string, string>): Promise<void> {
  const bytes = csv([Object.keys(cells), Object.values(cells)])
  const { digest } = accepted(
    await previewImport(organiser, { eventId, file: { name: "list.csv", bytes }, answers: {} }),
  )
  await press(organiser, people.confirmImportAction, {
    eventId,
    file: new File([new Uint8Array(bytes)], "list.csv"),
    answers: {},
    digest,
  })
}

async function reimported(scene: Scene, who: Place, cells: Record<string, string>): Promise<Done> {
  const { name: group } = await db().group.findUniqueOrThrow({ where: { id: who.groupId } })
  const { phone } = await db().person.findUniqueOrThrow({ where: { id: who.personId } })
  const was = { 姓名: who.name, 类别: "出席", 代表团: group, 职务: who.post, 手机: phone }
  await importPerson(scene, { ...was, ...cells })
  return { about: [who.personId], inDraft: true, undo: () => importPerson(scene, was) }
}

/** Accepts what Today offers for this person, after their membership has changed. */
async function acceptOffer(scene: Scene, personId: string): Promise<void> {
  const { organiser, eventId } = scene
  if ((await linesOfToday(scene)).every(({ code }) => code !== "members_changed"))
    throw new Error("Today offers nothing.")
  const offers = (await offersFor(organiser, eventId, clock.now())).filter(
    (offer) => offer.member.personId === personId,
  )
  const keys = offers.map(({ key }) => key)
  await press(organiser, settleOffersAction, { eventId, shown: keys, accepted: keys })
}

const offered = (scene: Scene, who: Place, change: () => Promise<unknown>): Promise<Done> =>
  onList(scene, who, () => change().then(() => acceptOffer(scene, who.personId)))

async function offeredChange(scene: Scene, who: Place, change: object): Promise<Done> {
  const memberId = await membershipOf(scene, who)
  const { role, rank, category, delegation, fromDay } = await db().bodyMember.findUniqueOrThrow({
    where: { id: memberId },
  })
  const form = { memberId, role, rank, category, delegation, fromDay, ...change }
  return offered(scene, who, () => press(scene.organiser, directory.updateMemberAction, form))
}

const inDirectory = async (scene: Scene): Promise<string> =>
  (await press(scene.organiser, directory.addPersonAction, { ...newcomer(scene), sex: "MALE", unit: "县医院" }))
    .personId

const NO_NEEDS = { wheelchair: false, nearExit: false, companions: 0, diet: "", accessNeeds: "", remark: "" }
const NO_OFFICE = { groupId: "", rank: null, duty: "", presidiumDuty: "", executiveGroup: "", listNumber: 99 }
const IN_PERSON = { tableName: "", honorific: "", attendsOnline: false }

export const LIST_STEPS: readonly Step[] = [
  step("added", "desk", "a guest on the rostrum", (scene) =>
    atDesk(scene, { what: "joins", category: "INVITED", ...newcomer(scene), rank: scene.pick([2, 4, 7]) }),
  ),
  step("added", "form", "a guest", (scene) => {
    const person = { ...newcomer(scene), sex: "MALE", ethnicity: "", unit: "县医院", phone: "", category: "INVITED" }
    const form = { eventId: scene.eventId, ...person, ...NO_NEEDS, ...NO_OFFICE, ...IN_PERSON }
    return adding(scene, () => press(scene.organiser, people.createParticipantAction, form))
  }),
  step("added", "import", "a guest", (scene) => {
    const { name, email } = newcomer(scene)
    return adding(scene, () => importPerson(scene, { 姓名: name, 类别: "特邀", 邮箱: email }))
  }),
  step("added", "directory", "a guest", async (scene) => {
    const taken = { eventId: scene.eventId, personIds: [await inDirectory(scene)], category: "INVITED" }
    return adding(scene, () => press(scene.organiser, takePersonsAction, taken))
  }),
  step("added", "Today", "a new deputy", async (scene) => {
    const personId = await inDirectory(scene)
    const joining = {
      bodyId: scene.bodyId,
      personIds: [personId],
      fromDay: YESTERDAY,
      delegation: scene.pick(DELEGATIONS),
    }
    await press(scene.organiser, directory.addMembersAction, joining)
    return adding(scene, () => acceptOffer(scene, personId))
  }),

  step("removed", "form", "a deputy", (scene) => {
    const who = removable(scene)
    return onList(scene, who, () =>
      press(scene.organiser, people.deleteParticipantsAction, { eventId: scene.eventId, ids: [who.id] }),
    )
  }),
  step("removed", "Today", "a former deputy", async (scene) => {
    const who = removable(scene)
    const ended = { memberId: await membershipOf(scene, who), untilDay: YESTERDAY }
    return offered(scene, who, () => press(scene.organiser, directory.endMemberAction, ended))
  }),

  step("regrouped", "desk", "a deputy", async (scene) => {
    const who = member(scene)
    return atDesk(scene, { what: "delegation", groupId: (await otherGroup(scene, who)).id }, who)
  }),
  step("regrouped", "form", "a deputy", async (scene) => {
    const who = member(scene)
    return edited(scene, who, { groupId: (await otherGroup(scene, who)).id })
  }),
  step("regrouped", "import", "a deputy", async (scene) => {
    const who = member(scene, isForImports)
    return reimported(scene, who, { 代表团: (await otherGroup(scene, who)).name })
  }),
  step("regrouped", "Today", "a deputy", async (scene) => {
    const who = member(scene)
    // The list may have another delegation than the body by now, and Today offers only what changes in the body.
    const { delegation } = await db().bodyMember.findUniqueOrThrow({ where: { id: await membershipOf(scene, who) } })
    return offeredChange(scene, who, { delegation: (await otherGroup(scene, who, delegation)).name })
  }),

  step("renamed", "desk", "a name", (scene) =>
    atDesk(scene, { what: "details", name: newcomer(scene).name }, member(scene)),
  ),
  step("renamed", "form", "a name", (scene) => edited(scene, member(scene), { name: newcomer(scene).name })),
  step("renamed", "import", "a post", (scene) =>
    reimported(scene, member(scene, isForImports), { 职务: `第${scene.number}科科长` }),
  ),
  step("renamed", "directory", "a name", async (scene) => {
    const who = member(scene)
    const person = await db().person.findUniqueOrThrow({ where: { id: who.personId } })
    const form = { ...person, personId: person.id, name: newcomer(scene).name }
    return onList(scene, who, () => press(scene.organiser, directory.updatePersonAction, form))
  }),
  step("renamed", "API", "a name", (scene) => {
    const who = member(scene)
    return onList(scene, who, () => byApi(scene.token, `PATCH /people/${who.personId}`, { name: newcomer(scene).name }))
  }),

  step("reranked", "desk", "a leader", (scene) => {
    const who = leader(scene)
    return atDesk(scene, { what: "rank", rank: who.rank > 2 ? 1 : 4 }, who)
  }),
  step("reranked", "form", "a leader", (scene) => {
    const who = leader(scene)
    const ranks = [{ id: who.id, rank: 100 + scene.number }]
    return onList(scene, who, () => press(scene.organiser, saveRanksAction, { eventId: scene.eventId, ranks }))
  }),
  step("reranked", "Today", "a leader", (scene) =>
    offeredChange(
      scene,
      member(scene, ({ rank }) => rank !== null),
      { rank: 100 + scene.number },
    ),
  ),
]
