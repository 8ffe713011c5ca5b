// What happens to the list and the registers while the session is under way.

import { enterAttendanceAction } from "@/app/(office)/events/[eventId]/attendance/actions"
import { changeMeetingStateAction } from "@/app/(office)/events/[eventId]/meeting-state/actions"
import { updateParticipantAction } from "@/app/(office)/events/[eventId]/people/actions"
import { db } from "@/lib/platform/db"
import { press } from "../../late-change/walk/ways"
import { DEBATES, DELEGATIONS, DEPUTIES, NEWCOMER, PLENARIES, UNLUCKY } from "./cast"
import { ahead, atDesk, type Changed, NothingToDo, publish, type Scene } from "./changes"

export async function join(scene: Scene): Promise<Changed> {
  const isListed = (await db().person.count({ where: { name: NEWCOMER } })) > 0
  if (isListed || ahead(scene, PLENARIES).length === 0) throw new NothingToDo()
  const groupId = scene.ids[DELEGATIONS[1]]
  await atDesk(scene, { what: "joins", name: NEWCOMER, category: "DEPUTY", groupId, details: { sex: "MALE" } })
  scene.plan.undoable = []
  return { what: NEWCOMER }
}

export async function givePost(scene: Scene): Promise<Changed> {
  const { organiser, eventId, ids, personIds, pick } = scene
  const name = pick(ahead(scene, PLENARIES).length > 0 ? UNLUCKY : [])
  const person = await db().person.findUniqueOrThrow({ where: { id: personIds[name] } })
  const post = pick(["副镇长", "镇长"].filter((title) => title !== person.post))
  await press(organiser, updateParticipantAction, { eventId, id: ids[name], patch: { post } })
  await publish(scene)
  return { what: `${name}: ${post}` }
}

/** Enters the paper register of a meeting that is over, and closes it. Returns its title. */
export async function closeMeeting({ organiser, eventId, ids, truth, plan, pick }: Scene): Promise<string> {
  const closed = await db().meetingState.findMany({ where: { phase: "closed" } })
  const isOpen = (title: string): boolean =>
    truth.common[title]?.until < truth.now && closed.every(({ meetingId }) => meetingId !== ids[title])
  const title = pick(plan.hasDraft ? [] : [...PLENARIES, ...DEBATES].filter(isOpen))
  const meeting = { eventId, meetingId: ids[title] }
  const participationIds = DEPUTIES.filter((name) => title in truth.people[name]).map((name) => ids[name])
  const entry = { kind: "IN", way: "paper", time: truth.common[title].time, reason: "纸质签到表" }
  await press(organiser, enterAttendanceAction, { ...meeting, ...entry, participationIds })
  await press(organiser, changeMeetingStateAction, { ...meeting, to: "closed" })
  plan.undoable = []
  return title
}
