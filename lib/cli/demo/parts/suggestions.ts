import { deputiesOf } from "@/lib/deputies/suggestions/queries/deputies"
import { intakeOf } from "@/lib/deputies/suggestions/queries/items"
import { deputyLabel } from "@/lib/deputies/suggestions/rules/names"
import { deskItemInput, handOverInput, intakeInput, ownDraftInput } from "@/lib/deputies/suggestions/schema/inputs"
import type { ListedDeputy } from "@/lib/deputies/suggestions/schema/intake"
import { acceptItems, mergeItems, proposeForMotions, sendBackItems } from "@/lib/deputies/suggestions/store/check"
import { enterItems } from "@/lib/deputies/suggestions/store/enter"
import { handOver } from "@/lib/deputies/suggestions/store/hand-over"
import { saveIntake } from "@/lib/deputies/suggestions/store/intakes"
import { saveOwnDraft } from "@/lib/deputies/suggestions/store/own-draft"
import { takeOwnStep } from "@/lib/deputies/suggestions/store/own-steps"
import { saveAtDesk } from "@/lib/deputies/suggestions/store/staff-entry"
import { accept } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { db, inTransaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { must } from "../must"
import { bodyIdOf, type DemoOffice } from "../office"
import { MATTERS } from "./suggestion-matters"

const SUGGESTIONS = 120
/** The last few come by the deputies' links, and wait to be checked. */
const BY_LINK = 4
const MOTIONS = [
  {
    signers: 12,
    title: "关于加强云溪河流域水环境保护的议案",
    cause: "云溪河是全县的饮用水源，上游水质连续三年下降。",
    grounds: "水污染防治法规定，地方各级人民政府对本行政区域的水环境质量负责。沿河五个乡镇尚无污水处理设施。",
    plan: "由县人民代表大会作出决定，三年内建成沿河乡镇污水处理设施，县人民政府每年报告进展。",
  },
  {
    signers: 9,
    title: "关于加快建设县域养老服务体系的议案",
    cause: "全县六十岁以上人口已超过四分之一，养老服务供给不足。",
    grounds: "老年人权益保障法要求发展城乡社区养老服务。全县护理型床位不足三百张。",
    plan: "编制养老服务设施规划，每个乡镇建成一所养老服务中心，经费列入年度预算。",
  },
]

/** Each matter comes from three delegations. */
function suggestionAt(at: number, deputies: readonly ListedDeputy[]) {
  const { subject, unit, topic, grounds, plan } = must("matter", MATTERS[at % MATTERS.length])
  const lead = must("deputy", deputies[(at * 7 + 3) % deputies.length])
  const place = lead.delegation.replace("代表团", "")
  const isLocal = at >= MATTERS.length && /[镇乡]$/.test(place)
  const title = isLocal ? `关于在${place}${topic}的建议` : `关于${at < MATTERS.length ? "" : "进一步"}${topic}的建议`
  return { subject, unit, lead, text: { title, grounds, plan } }
}

/** Two motions on paper: one is accepted, and one lacks a signature. */
async function motions({ organiser, now }: DemoOffice, intakeId: string, deputies: readonly ListedDeputy[]) {
  for (const [at, { signers, ...text }] of MOTIONS.entries()) {
    const [lead, ...others] = deputies
      .slice(30 + 20 * at, 30 + 20 * at + signers)
      .map((deputy) => deputyLabel(deputy, deputies))
    const input = deskItemInput.parse({
      ...text,
      itemId: newId(),
      intakeId,
      kind: "motion",
      lead,
      signers: others.join("\n"),
    })
    const itemIds = [must(text.title, await saveAtDesk(organiser, input, now)).itemId]
    if (at > 0) continue
    must("motion", await acceptItems(organiser, { itemIds, subject: "城建环保" }, now))
    must("motion", await proposeForMotions(organiser, { itemIds, proposal: "committee" }, now))
  }
}

/** The coming session's 120 suggestions and 2 motions, most of them ready for the hand-over and two merged; and an intake between sessions. */
export async function suggestions(office: DemoOffice): Promise<void> {
  const { organiser, clerk, now, today, session } = office
  const { title } = await db().event.findUniqueOrThrow({ where: { id: session.eventId } })
  const open = async (fields: object): Promise<string> => {
    const input = intakeInput.parse({ ...fields, intakeId: newId(), signersNeeded: 10 })
    return must("intake", await saveIntake(organiser, input, now)).intakeId
  }
  const year = Number(today.slice(0, 4))
  await open({ title: `${year}年闭会期间`, year, source: `body:${await bodyIdOf("congress")}` })
  const intakeId = await open({
    title,
    year: Number(session.firstDay.slice(0, 4)),
    source: `event:${session.eventId}`,
    motionDeadline: `${dayAfter(session.firstDay, 1)}T12:00`,
  })
  const intake = intakeOf(await db().suggestionIntake.findUniqueOrThrow({ where: { id: intakeId } }))
  const deputies = ((await deputiesOf(db(), intake, now)) ?? []).filter(({ inOffice }) => inOffice)
  const all = Array.from({ length: SUGGESTIONS }, (_, at) => suggestionAt(at, deputies))
  const accepted = all.slice(0, -BY_LINK).map(({ subject, lead: { personId, name, delegation }, text }, at) => ({
    intakeId,
    number: String(at + 1),
    text,
    subject,
    isOpen: at < MATTERS.length,
    signers: [{ personId, name, delegation }],
    handedInAt: new Date(now.getTime() - (SUGGESTIONS - at) * 3_600_000),
    handedOverOn: "",
    units: [],
  }))
  const entered = must(
    "suggestions",
    await inTransaction(async (tx) => accept(await enterItems(tx, clerk.name, accepted))),
  )
  const pair = { intoId: must("item", entered[0]).id, itemIds: [must("its like", entered[MATTERS.length]).id] }
  must("merge", await mergeItems(organiser, pair, now))
  for (const [at, { unit }] of all.slice(0, 4).entries()) {
    const input = { itemIds: [entered[at]?.id], unit, addsUnits: true, day: today, supervisorId: organiser.id }
    must("hand-over", await handOver(organiser, handOverInput.parse(input), now))
  }
  for (const [at, { lead, text }] of all.slice(-BY_LINK).entries()) {
    const { eventId } = session
    const { id } = await db().participation.findFirstOrThrow({ where: { eventId, personId: lead.personId } })
    const author = { kind: "delegate", participationId: id, eventId, name: lead.name, personId: lead.personId } as const
    const itemId = newId()
    must(
      text.title,
      await saveOwnDraft(author, ownDraftInput.parse({ ...text, itemId, intakeId, kind: "suggestion" }), now),
    )
    must(text.title, await takeOwnStep(author, { itemId, step: "handIn", seen: "", reason: "" }, now))
    const reason = "请写明具体地点和涉及的人数，便于承办单位办理。"
    if (at === 0) must("sending back", await sendBackItems(organiser, { itemIds: [itemId], reason }, now))
  }
  await motions(office, intakeId, deputies)
}
