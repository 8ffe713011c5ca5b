import { stepIn } from "@/lib/follow-up/follow-up/store/step"
import { bulletinsFor } from "@/lib/follow-up/minutes/queries/bulletins"
import { paperGapsOf } from "@/lib/follow-up/minutes/queries/gaps"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import { opinionsOf } from "@/lib/follow-up/minutes/queries/opinions"
import { changesBetween } from "@/lib/follow-up/minutes/rules/merge"
import { HEAD_FIELDS } from "@/lib/follow-up/minutes/schema/minutes"
import type { Block } from "@/lib/follow-up/minutes/schema/text"
import { answerBulletin, appointRecorder, writeBulletin } from "@/lib/follow-up/minutes/store/bulletins"
import { answerForDecision } from "@/lib/follow-up/minutes/store/decisions"
import { issueMinutes, signMinutes } from "@/lib/follow-up/minutes/store/issue"
import { signOpinion } from "@/lib/follow-up/minutes/store/opinions"
import { editHead } from "@/lib/follow-up/minutes/store/outline"
import { startMinutes } from "@/lib/follow-up/minutes/store/start"
import { syncMinutes } from "@/lib/follow-up/minutes/store/text"
import type { UserActor } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { gapsKey } from "@/lib/kernel/official/gaps"
import { db, inTransaction } from "@/lib/platform/db"
import { at, minutesAfter } from "../days"
import { must } from "../must"
import { bodyIdOf, type DemoOffice } from "../office"

const DECISIONS = [
  {
    text: "请县民政局对已建成的社区养老服务站逐个落实运营责任，并向常委会书面报告。",
    owner: "何建军",
    unit: "县民政局",
    due: "3个月",
  },
  {
    text: "请县住房和城乡建设局完成南坪镇养老服务中心的消防改造。",
    owner: "罗文",
    unit: "县住房和城乡建设局",
    due: "5个月",
  },
]

/** Begins the minutes of a meeting, and writes under the item at `place`. `paragraphs` gets the names of those who were called. */
async function record(
  actor: UserActor,
  meetingId: string,
  place: number,
  paragraphs: (names: string[]) => Omit<Block, "id">[],
  now: Date,
) {
  must("minutes", await startMinutes(actor, { meetingId }, now))
  const pageData = must("minutes", (await minutesFor(actor, meetingId, now)) ?? undefined)
  const partId = must("item", pageData.written.items[place]).id
  const names = pageData.speakers.filter(({ isNear }) => isNear).map(({ name }) => name)
  const blocks = paragraphs(names).map((block, nth) => ({ ...block, id: `demo-${nth}` }))
  const saves = [{ partId, nonce: "demo", stint: "demo", changes: changesBetween([], blocks) }]
  must(
    "text",
    await syncMinutes(
      actor,
      meetingId,
      { minutesId: must("minutes", pageData.row ?? undefined).id, saves, known: [] },
      now,
    ),
  )
  return { partId, head: pageData.written.head }
}

async function issueLast({ organiser, checker, clerk }: DemoOffice, meetingId: string, now: Date): Promise<void> {
  const { partId, head } = await record(
    organiser,
    meetingId,
    0,
    (names) => [
      { kind: "text", text: "会议认为，报告实事求是，养老床位和助餐点都有明显增加，但建成后的运营仍是短板。" },
      { kind: "text", text: `${names[3]}：部分社区养老服务站建成两年仍未开门，要明确由谁来管。` },
      { kind: "text", text: `${names[5]}：南坪镇养老服务中心的消防设施还不达标。` },
      ...DECISIONS.map(({ text }) => ({ kind: "decision" as const, text })),
    ],
    now,
  )
  const shown = HEAD_FIELDS.map((field) => fingerprint(head[field]))
  must(
    "head",
    await editHead(
      organiser,
      { meetingId, head: { ...head, mark: "云溪县人大常委会会议纪要", series: "云人常纪" }, shown },
      now,
    ),
  )
  for (const [nth, { owner, unit, due }] of DECISIONS.entries()) {
    const decision = { meetingId, partId, blockId: `demo-${nth + 3}`, owner, unit, due, supervisorId: clerk.id }
    must("decision", await answerForDecision(organiser, decision, now))
  }
  const { revision } = await db().minutes.findUniqueOrThrow({ where: { meetingId } })
  const { toSign, toSend } = paperGapsOf(must("minutes", (await minutesFor(checker, meetingId, now)) ?? undefined))
  must("signature", await signMinutes(checker, { meetingId, revision, acceptedGaps: gapsKey(toSign) }, now))
  must("issue", await issueMinutes(organiser, { meetingId, revision, acceptedGaps: gapsKey(toSend) }, now))
  const items = await db().followUpItem.findMany({ where: { sourceKind: "decision" }, include: { unit: true } })
  for (const { id, unit } of items)
    must(
      "accepted",
      await inTransaction((tx) => stepIn(tx, { kind: "system", name: unit.name }, id, { kind: "accept" }, now)),
    )
  const issued = must("minutes", (await minutesFor(checker, meetingId, now)) ?? undefined)
  for (const { partId, addressee, issuer, series, months } of await opinionsOf(issued)) {
    const opinion = { partId, addressee: addressee || "云溪县人民政府", issuer, series, months }
    must("opinion", await signOpinion(checker, { meetingId, revision, ...opinion }, now))
  }
}

/** Two delegations' bulletins of the first day of last year's session. */
async function bulletins({ organiser, today }: DemoOffice): Promise<void> {
  const { id: eventId, startsOn: day } = await db().event.findFirstOrThrow({
    where: { kind: "event", endsOn: { lt: today } },
  })
  const { delegations, living } = must("bulletins", (await bulletinsFor(organiser, eventId)) ?? undefined)
  const staff = living.filter(({ category }) => category === "STAFF")
  const now = at(day, "19:00")
  const linkOf = ({ id, name }: { id: string; name: string }) =>
    ({ kind: "delegate", eventId, participationId: id, name }) as const
  for (const [nth, { id: groupId, confirmers }] of delegations.slice(0, 2).entries()) {
    const recorder = must("recorder", staff[nth])
    const [first, second] = living.filter((person) => person.groupId === groupId).slice(3)
    const text = `代表们一致认为，政府工作报告总结成绩客观，部署任务务实。\n${first?.name}代表建议，加快农村公路提档升级。\n${second?.name}代表说，乡镇卫生院留人难，要在编制和待遇上想办法。`
    must("recorder", await appointRecorder(organiser, { eventId, groupId, participationId: recorder.id }, now))
    must(
      "bulletin",
      await writeBulletin(linkOf(recorder), { eventId, groupId, day, revision: 0, text, state: "sent" }, now),
    )
    const { id: bulletinId } = await db().bulletin.findFirstOrThrow({ where: { groupId } })
    const answer = { eventId, bulletinId, revision: 1, answer: "confirmed", note: "", signedBy: "" } as const
    must("confirmation", await answerBulletin(linkOf(must("head", confirmers[0])), answer, now))
  }
}

/** The standing committee's last minutes are issued, and today's open with their decisions. */
export async function minutesAndBulletins(office: DemoOffice): Promise<void> {
  const [today, last] = await db().meeting.findMany({
    where: { event: { bodyId: await bodyIdOf("standing") }, startsAt: { lte: office.now } },
    orderBy: { startsAt: "desc" },
    take: 2,
  })
  await issueLast(office, must("meeting", last).id, minutesAfter(must("end", last?.endsAt ?? undefined), 240))
  const speech = (names: string[]) => [
    { kind: "text" as const, text: `${names[2]}：建议办理要少一些“已列入计划”，多一些“已经解决”。` },
  ]
  await record(office.organiser, must("meeting", today).id, 1, speech, office.now)
  await bulletins(office)
}
