import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { handlingsWhere } from "@/lib/deputies/replies/queries/handlings"
import { decisionInput, ratingInput, replyInput, reportInput, requestInput } from "@/lib/deputies/replies/schema/inputs"
import type { Rating, ReplyClass } from "@/lib/deputies/replies/schema/kinds"
import { closeAccepted } from "@/lib/deputies/replies/store/close"
import { setKeyLeader } from "@/lib/deputies/replies/store/key"
import { carryPromise, reportOnPromise } from "@/lib/deputies/replies/store/promises"
import { rate } from "@/lib/deputies/replies/store/ratings"
import { saveReply } from "@/lib/deputies/replies/store/replies"
import { askOfDesk, decideRequest } from "@/lib/deputies/replies/store/requests"
import { enterItems } from "@/lib/deputies/suggestions/store/enter"
import { openBooks } from "@/lib/follow-up/follow-up/store/books"
import { unitNamed } from "@/lib/follow-up/follow-up/store/parts"
import { accept } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { db, inTransaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { at } from "../days"
import { must } from "../must"
import { type DemoOffice, listedIn } from "../office"

const TRANSPORT = "县交通运输局"
const HOUSING = "县住房和城乡建设局"
const WATER = "县水务局"
const CITY = "县城市管理局"

/** What is asked for, its subject, the unit that is given it, and the class and text of the reply. */
const ITEMS: readonly (readonly [
  matter: string,
  subject: string,
  unit: string,
  replyClass: ReplyClass,
  reply: string,
])[] = [
  [
    "改造东山镇农村供水管网",
    "农业农村",
    HOUSING,
    "A",
    "东山镇6个村的老旧供水管网已全部更换，水压和水质经检测均已达标。",
  ],
  [
    "增加老城区公共停车位",
    "城建环保",
    CITY,
    "C",
    "老城区用地紧张，暂不具备新建停车场的条件，所提建议留作今后工作参考。",
  ],
  ["推进老旧小区加装电梯", "城建环保", HOUSING, "B", "已出台加装电梯补助办法，滨河小区被列为首批试点。"],
  ["延伸城乡公交线路", "工业交通", TRANSPORT, "A", "3路公交已延伸至青山村，每日往返8个班次。"],
  ["整治校园周边交通秩序", "教科文卫", "县教育局", "A", "已会同交警部门在12所学校门口设置护学岗和临时停靠区。"],
  ["加强村卫生室建设", "教科文卫", "县卫生健康局", "A", "全县村卫生室已全部接入医保结算，并补充乡村医生23名。"],
  ["发展社区居家养老服务", "社会保障", "县民政局", "A", "已建成社区养老服务站9个，提供助餐、助浴和日间照料服务。"],
  ["加快高标准农田建设", "农业农村", "县农业农村局", "A", "本年度1.2万亩高标准农田已完工，并落实了管护责任。"],
  ["加强农村公路养护", "工业交通", TRANSPORT, "A", "已修复破损路面46公里，增设护栏11公里。"],
  ["修建环城快速通道", "工业交通", TRANSPORT, "C", "该项目尚未列入上级规划，我局将在编制下一轮规划时认真研究。"],
]
/** The places in ITEMS of the item that is given back, the one that is answered twice, and the one with a promise. */
const STORIES = { givenBack: 0, again: 1, promised: 2 }

/** Enters the items of the office's first session as handed over two weeks after it. */
async function enterLastYear({ organiser, now }: DemoOffice) {
  const event = await db().event.findFirstOrThrow({
    where: { kind: "event", versions: { some: {} } },
    orderBy: { startsOn: "asc" },
  })
  const deputies = await listedIn(event.id, "DEPUTY")
  const handedOn = dayAfter(event.endsOn, 14)
  const year = Number(handedOn.slice(0, 4))
  const entered = await inTransaction(async (tx) => {
    const books = await openBooks(tx, organiser, now)
    const closesAt = at(event.endsOn, "12:00")
    const intake = { title: event.title, year, kind: "session", eventId: event.id, closesAt }
    const { id: intakeId } = await tx.suggestionIntake.create({ data: intake })
    const items = []
    for (const [index, [matter, subject, unitName]] of ITEMS.entries())
      items.push({
        intakeId,
        subject,
        number: String(index + 1),
        isOpen: true,
        text: {
          title: `关于${matter}的建议`,
          grounds: `走访中，群众多次反映希望${matter}。`,
          plan: `建议有关部门尽快${matter}。`,
        },
        signers: deputies
          .slice(30 + 3 * index, 31 + 3 * index + (index % 3))
          .map(({ personId, name }) => ({ personId, name })),
        handedInAt: at(event.startsOn, "16:00"),
        handedOverOn: handedOn,
        units: [{ unitName, unitId: await unitNamed(books, unitName), part: "alone" as const }],
      })
    return accept(await enterItems(tx, organiser.name, items))
  })
  const ids = must("suggestions", entered).flatMap(({ assignmentIds }) => assignmentIds)
  return { ids, handedOn, year, leader: must("leader", deputies[1]) }
}

/** Last year's suggestions, answered and rated: one was given back, one was answered twice, and one promise is carried over. */
export async function replies(office: DemoOffice): Promise<void> {
  const { organiser, now } = office
  const { ids, handedOn, year, leader } = await enterLastYear(office)
  const after = (days: number): Date => at(dayAfter(handedOn, days), "10:00")
  const idOf = (index: number): string => ids[index] ?? "missing"
  const answer = async (
    assignmentId: string,
    days: number,
    reply: object,
    result: Rating,
    reason = "",
  ): Promise<string> => {
    const replyId = newId()
    const input = replyInput.parse({
      assignmentId,
      replyId,
      signedBy: "高志远",
      contact: "办公室 0555-0000100",
      ...reply,
    })
    must("reply", await saveReply(organiser, input, after(days)))
    const rating = ratingInput.parse({ assignmentId, rowId: replyId, attitude: "satisfied", result, reason })
    must("rating", await rate(organiser, rating, after(days + 6)))
    return replyId
  }

  const request = { assignmentId: idOf(STORIES.givenBack), rowId: newId() }
  const reason = "农村供水工程由水务部门主管，不属于我局职责。"
  must(
    "request",
    await askOfDesk(
      organiser,
      requestInput.parse({ ...request, kind: "giveBack", reason, proposedUnit: WATER }),
      after(3),
    ),
  )
  must(
    "decision",
    await decideRequest(
      organiser,
      decisionInput.parse({ ...request, granted: true, unit: WATER, addsUnit: true }),
      after(4),
    ),
  )
  const [moved] = await handlingsWhere(db(), {
    unitName: WATER,
    suggestion: { assignments: { some: { id: request.assignmentId } } },
  })
  ids[STORIES.givenBack] = must("new unit", moved).id

  const promise = { promise: "完成滨河小区8个单元的电梯加装。", promisedBy: dayAfter(handedOn, 240) }
  const replyIds: string[] = []
  for (const [index, [, , , replyClass, text]] of ITEMS.entries()) {
    const reply = {
      replyClass,
      text,
      number: `云办复〔${year}〕${index + 1}号`,
      ...(index === STORIES.promised ? promise : {}),
    }
    const isRejected = index === STORIES.again
    const result = isRejected ? "dissatisfied" : replyClass === "A" ? "satisfied" : "basically"
    replyIds.push(
      await answer(idOf(index), 45 + 6 * index, reply, result, isRejected ? "答复只讲困难，没有提出解决办法。" : ""),
    )
  }
  const second = "经与代表现场踏勘，已利用闲置地块新增停车位180个，并开放3家机关单位的停车场供夜间停放。"
  await answer(idOf(STORIES.again), 80, { replyClass: "A", text: second }, "satisfied")

  const assignmentId = idOf(STORIES.promised)
  must("leader", await setKeyLeader(organiser, { assignmentId, leaderIds: [leader.personId] }, after(1)))
  const { id: promiseId } = await db().replyPromise.findUniqueOrThrow({
    where: { replyId: replyIds[STORIES.promised] },
  })
  const text = "5个单元已交付使用，其余3个单元因管线迁改尚未开工。"
  const report = reportInput.parse({ assignmentId, promiseId, rowId: newId(), progress: "underWay", text })
  must("report", await reportOnPromise(organiser, report, after(230)))
  const carried = {
    assignmentId,
    rowId: promiseId,
    year: year + 1,
    dueOn: `${year + 1}-12-31`,
    reason: "须待管线迁改完成后施工。",
  }
  must("carrying", await carryPromise(organiser, carried, after(235)))
  must("closing", await closeAccepted(organiser, { year }, after(236)))
  must("link", await issueStandingLink(organiser, { unit: HOUSING }, now))
}
