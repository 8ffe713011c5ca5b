import { db } from "@/lib/platform/db"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { accepted, NOW } from "../publishing/flow"
import { at } from "../publishing/session"
import { addBus, type Session } from "./ground"
import {
  allAnswer,
  atOpening,
  close,
  doneTask,
  dropAnswer,
  dropPeople,
  dropPlan,
  dropRoom,
  dropRunSheet,
  handOut,
  hiding,
  inEvent,
  inTurn,
  lateName,
  lunch,
  moveOpening,
  ofOpening,
  ontoRostrum,
  orderFirst,
  printRostrum,
  reopenTask,
  runSheet,
  type Step,
  smallerBus,
  type TickCase,
  takePaper,
  unboard,
  unseat,
} from "./steps"

const asked = ({ organiser }: Session) => ({ askedById: organiser.id, askedByName: organiser.name })
const opens = { startsAt: at("2027-01-13", "08:30"), endsAt: at("2027-01-13", "10:30") }

const kept: TickCase = {
  earn: inTurn((s) => db().register.create({ data: { ...ofOpening(s), endedAt: opens.endsAt } }), close),
  breaks: { "the meeting is opened again": (s) => db().meetingState.deleteMany(atOpening(s)) },
}

const ballot = (s: Session) => ({ ...ofOpening(s), title: "补选", colour: "pink", state: "announced", setup: {} })

const pollAnnounced: Step = async (s) => {
  const counted = { number: 1, versionNumber: 1, lastEntry: 0, figures: {}, at: NOW, byName: "周海燕" }
  const { id: headCountId } = await db().headCount.create({ data: { ...ofOpening(s), ...counted } })
  await db().poll.create({ data: { ...ballot(s), kind: "projects", headCountId } })
}

const leaderAgrees: Step = async (s) => {
  const { id: neighbourId } = await db().neighbour.create({ data: { name: s.eventId } })
  const answer = { answer: "yes", answeredFrom: opens.startsAt, answeredTo: opens.endsAt }
  const request = { id: s.eventId, tokenHash: s.eventId, leaderName: "县长", matter: "" }
  await db().timeRequest.create({ data: { ...request, ...asked(s), ...answer, neighbourId, meetingId: s.opening } })
}

let number = 0
const carServed: Step = async (s) => {
  const { id: placeId } = await db().place.create({ data: { name: s.eventId } })
  await db().carRule.deleteMany()
  await db().carRule.create({ data: { id: "office", baseId: placeId } })
  const { id: vehicleId } = await db().vehicle.create({
    data: { name: s.eventId, kind: "SEDAN", seats: 5, licence: "C1" },
  })
  const ride = {
    fromId: placeId,
    toId: placeId,
    shape: "ONE_WAY",
    at: opens.startsAt,
    groupName: "调研组",
    groupCount: 2,
  }
  const { id: requestId } = await db().carRequest.create({
    data: { ...ride, ...asked(s), meetingId: s.opening, originKind: "form", state: "APPROVED", createdAt: NOW },
  })
  const stops = ["PICK_UP", "DROP_OFF"].map((kind, position) => ({
    kind,
    position,
    requestId,
    placeId,
    leg: "OUT",
    at: opens.startsAt,
  }))
  await db().trip.create({
    data: {
      year: 2027,
      number: ++number,
      vehicleId,
      ...opens,
      metres: 1000,
      state: "PLANNED",
      stops: { create: stops },
    },
  })
}

const copyBack: Step = (s) => {
  const copies = { create: { number: 1, version: 1, holderId: s.people.王伟, outAt: NOW, backAt: NOW } }
  const paper = {
    number: 1,
    title: "名单草案",
    secrecy: "internal",
    form: "numbered",
    audience: [],
    state: "handedOut",
  }
  return db().material.create({ data: { ...ofOpening(s), ...paper, copies } })
}

const itemEnded: Step = async (s) => {
  const { id: unitId } = await db().unit.create({ data: { name: s.eventId } })
  const day = "2027-01-13"
  const days = { handedOn: day, knownOn: day, assignedOn: day, firstDue: day, due: day, endedOn: day }
  const item = {
    year: 2027,
    number: ++number,
    title: "河道清淤",
    sourceKind: "other",
    sourceId: s.opening,
    state: "withdrawn",
  }
  await db().followUpItem.create({
    data: { ...item, ...days, unitId, supervisorId: s.organiser.id, createdAt: NOW, changedAt: NOW },
  })
}

const minutesIssued: Step = async (s) => {
  await allAnswer(s)
  const { id: noticeId } = await db().notice.findFirstOrThrow(inEvent(s))
  const { letterId } = accepted(
    await draftLetter(s.organiser, { eventId: s.eventId, kind: "meeting", meetingId: null }),
  )
  await db().letter.update({ where: { id: letterId }, data: { signedAt: NOW, noticeId } })
  await db().minutes.create({ data: { ...ofOpening(s), head: {}, letterId } })
}

const inYearPlan: Step = async ({ eventId }) => {
  await db().yearPlan.upsert({ where: { year: 2027 }, create: { year: 2027 }, update: {} })
  const blank = { from: "", to: "", note: "", unit: "", owner: "", bodyId: "" }
  const line = { id: eventId, year: 2027, kind: "session", span: "day", source: "own", day: "2027-01-13", days: 2 }
  await db().yearLine.create({ data: { ...blank, ...line, title: "二次会议", madeEventId: eventId, createdAt: NOW } })
}

const filed: Step = async ({ eventId }) => {
  await db().archive.create({ data: { eventId } })
  const blank = { number: "", author: "", secrecy: "", note: "", ending: "", form: "listed", day: "2027-01-13" }
  const item = {
    key: "notice",
    kind: "notice",
    year: 2027,
    period: "permanent",
    serial: ++number,
    title: "通知",
    pages: 1,
  }
  await db().archiveItem.create({ data: { ...blank, ...item, eventId } })
}

const lessonKept: Step = ({ eventId }) =>
  db().lesson.create({
    data: {
      eventId,
      source: "own",
      key: "own",
      kept: true,
      text: "提前试音",
      area: "equipment",
      form: "task",
      leadDays: 1,
    },
  })

/** The ticks of a meeting's page, by the noun that gives the line and the line's label. */
export const LINE_TICKS: Readonly<Record<string, Readonly<Record<string, TickCase>>>> = {
  meetings: {
    会场: { breaks: { "it has no room": dropRoom } },
    议程: {
      earn: (s) =>
        db().agendaItem.create({
          data: { meetingId: s.opening, position: 0, title: "听取报告", minutes: 30, speaker: "李龚" },
        }),
      breaks: { "the agenda is emptied": (s) => db().agendaItem.deleteMany(atOpening(s)) },
    },
  },
  presence: { 人员: { breaks: { "it is for nobody": dropPeople } } },
  seating: {
    座次: {
      breaks: {
        "somebody has no seat": unseat,
        "somebody has no seat, and that finding is hidden": inTurn(hiding("without_seat"), unseat),
        "the plan is deleted": dropPlan,
      },
    },
  },
  notices: {
    通知: {
      earn: allAnswer,
      breaks: {
        "somebody has not answered": dropAnswer,
        "a late name was never notified": lateName,
        "it is moved and not published": moveOpening,
      },
    },
  },
  neighbours: { 联席单位: { earn: leaderAgrees, breaks: { "it is moved after the leader has agreed": moveOpening } } },
  documents: { 桌牌: { earn: printRostrum, breaks: { "somebody is put on the rostrum": ontoRostrum } } },
  attendance: { 签到: kept, 出勤: kept },
  votes: {
    表决: {
      earn: (s) => db().election.create({ data: ballot(s) }),
      breaks: {
        "the election is not announced": (s) => db().election.updateMany({ ...inEvent(s), data: { state: "draft" } }),
      },
    },
  },
  cars: {
    用车: {
      earn: carServed,
      breaks: {
        "the trip is cancelled": (s) =>
          db().trip.updateMany({ where: { vehicle: { name: s.eventId } }, data: { state: "CANCELLED" } }),
      },
    },
  },
  materials: {
    材料: { earn: handOut, breaks: { "somebody lacks the paper": takePaper } },
    材料清退: {
      earn: copyBack,
      breaks: {
        "a copy is still out": (s) =>
          db().materialCopy.updateMany({ where: { holderId: s.people.王伟 }, data: { backAt: null } }),
      },
    },
  },
  buses: { 乘车: { earn: addBus, breaks: { "somebody has no bus": unboard, "the bus is too small": smallerBus } } },
  meals: {
    用餐: {
      earn: inTurn(
        lunch,
        (s) => db().sitting.updateMany({ ...inEvent(s), data: { meetingId: s.opening } }),
        orderFirst,
      ),
      breaks: { "one more eats than was ordered": lateName },
    },
  },
  "follow-up": {
    督办: {
      earn: itemEnded,
      breaks: {
        "an item is open again": (s) =>
          db().followUpItem.updateMany({ where: { sourceId: s.opening }, data: { endedOn: null, state: "assigned" } }),
      },
    },
  },
  minutes: {
    会议记录: {
      earn: (s) => db().minutes.create({ data: { ...ofOpening(s), head: {}, submitted: true } }),
      breaks: {
        "it is a draft again": (s) => db().minutes.updateMany({ ...atOpening(s), data: { submitted: false } }),
      },
    },
    纪要: {
      earn: minutesIssued,
      breaks: { "they are not sent": (s) => db().letter.updateMany({ ...inEvent(s), data: { noticeId: null } }) },
    },
  },
  polls: {
    票决与测评: {
      earn: pollAnnounced,
      breaks: { "the poll is not announced": (s) => db().poll.updateMany({ ...inEvent(s), data: { state: "draft" } }) },
    },
  },
  "run-sheet": { 流程: { earn: runSheet, breaks: { "the sheet is deleted": dropRunSheet } } },
  year: {
    年度计划: {
      earn: inYearPlan,
      breaks: { "its line is deleted": (s) => db().yearLine.delete({ where: { id: s.eventId } }) },
    },
  },
  lessons: {
    经验教训: {
      earn: inTurn(close, lessonKept),
      breaks: {
        "a waiver proposes another lesson": ({ eventId, organiser }) =>
          db().waiver.create({
            data: {
              eventId,
              findingKey: "no_room:x",
              reason: "另行安排",
              userId: organiser.id,
              userName: organiser.name,
            },
          }),
      },
    },
  },
  archive: {
    档案: {
      earn: inTurn(close, filed),
      breaks: { "nothing is filed": (s) => db().archiveItem.deleteMany(inEvent(s)) },
    },
  },
  page: { 音响设备: { earn: doneTask("equipment"), breaks: { "its task is open again": reopenTask("before") } } },
}
