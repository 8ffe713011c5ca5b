import { membersOn } from "@/lib/core/directory/queries/bodies"
import { utcStamp } from "@/lib/core/meetings/rules/exchange/ics/wall"
import { requestsFor } from "@/lib/integration/neighbours/queries/requests"
import { requestStamp } from "@/lib/integration/neighbours/rules/request-state"
import { BUSY_MARK } from "@/lib/integration/neighbours/schema/busy"
import { answerInput, saveRequestInput } from "@/lib/integration/neighbours/schema/inputs"
import { importBusyFile } from "@/lib/integration/neighbours/store/feeds"
import { saveJoint } from "@/lib/integration/neighbours/store/joint"
import { saveNeighbour, setShareLink, shareWith } from "@/lib/integration/neighbours/store/neighbours"
import { answerRequest, saveRequest } from "@/lib/integration/neighbours/store/requests"
import { saveScreenInput } from "@/lib/integration/screens/schema"
import { saveScreen } from "@/lib/integration/screens/store"
import { toMinutes } from "@/lib/kernel/interval"
import { writeIcs } from "@/lib/platform/ics"
import { at, workingDayAfter } from "../days"
import { must } from "../must"
import { bodyIdOf, type DemoOffice } from "../office"
import { roomId } from "../own-room"
import { callMeeting } from "../steps/small-meeting"
import { COMMITTEE_ROOM } from "./premises"

const OFFICES = [
  { name: "县委办", liaisonName: "韩雪松", liaisonPhone: "10000002101", leaderName: "邵立群" },
  { name: "县政府办", liaisonName: "林晓岚", liaisonPhone: "10000002102", leaderName: "贺振华" },
  { name: "县政协办", liaisonName: "毕文博", liaisonPhone: "10000002103", leaderName: "欧阳岚" },
]

/** The file that a neighbour's installation would export, with one afternoon of one leader. */
function busyFile(name: string, day: string, now: Date): Uint8Array {
  const time = { start: at(day, "15:00"), end: at(day, "17:00"), stamp: now }
  const entry = { ...time, uid: "leader.1", sequence: 0, title: name, place: "", text: "", kind: "", cancelled: false }
  return Buffer.from(writeIcs("", [entry], { [BUSY_MARK]: utcStamp(toMinutes(now)) }))
}

/** Three neighbours and a joint meeting, to which one has agreed. Their busy times come as a file: the demo calls no address. */
export async function neighbours(office: DemoOffice): Promise<void> {
  const { organiser, clerk, today, now } = office
  const leaders = await membersOn(organiser, await bodyIdOf("chairpersons"), today)
  const personIds = leaders.map(({ personId }) => personId)
  const title = "四大家办公室联席会议"
  const slot = { day: workingDayAfter(today, 4), from: "17:00", to: "17:45", roomId: await roomId(COMMITTEE_ROOM) }
  const { meetingId } = await callMeeting(office, { ...slot, title, personIds: personIds.slice(1, 3) }, now)
  const units = []
  for (const { leaderName, name, ...liaison } of OFFICES) {
    const { id: neighbourId } = must(name, await saveNeighbour(organiser, { name, ...liaison }, now))
    must("share", await shareWith(organiser, { neighbourId, personIds }))
    must("link", await setShareLink(organiser, { neighbourId, open: true }))
    const request = saveRequestInput.parse({ neighbourId, meetingId, leaderName, matter: title })
    must("request", await saveRequest(organiser, request, now))
    units.push({ neighbourId, joins: true, ...liaison })
  }
  must("joint", await saveJoint(organiser, { meetingId, liaisonName: clerk.name, liaisonPhone: "10000001327", units }))
  const first = must("request", (await requestsFor(organiser, { meetingId }))[0])
  const answer = answerInput.parse({ seen: requestStamp(first), answer: "yes", answeredBy: units[0]?.liaisonName })
  must("answer", await answerRequest(String(first.path).slice("/n/".length), answer, now))
  const bytes = busyFile(must("leader", leaders[3]).name, workingDayAfter(today, 3), now)
  must("file", await importBusyFile(organiser, { neighbourId: first.neighbourId, name: "忙闲.ics", bytes }, now))
}

/** The lobby's screen, and the name cards of the committee's room. */
export async function screens({ users }: DemoOffice): Promise<void> {
  const admin = must("administrator", users.get("ADMINISTRATOR"))
  for (const input of [
    { name: "今日会议", withBookings: true },
    { name: "电子桌牌", roomId: await roomId(COMMITTEE_ROOM) },
  ])
    must(input.name, await saveScreen(admin, saveScreenInput.parse(input)))
}
