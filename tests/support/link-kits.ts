import { carRuleInput, placeInput } from "@/lib/cars/cars/schema/fleet"
import { saveCarRule } from "@/lib/cars/cars/store/keep-fleet"
import { savePlace } from "@/lib/cars/cars/store/places"
import { intakeInput } from "@/lib/deputies/suggestions/schema/inputs"
import { saveIntake } from "@/lib/deputies/suggestions/store/intakes"
import { openItemIn } from "@/lib/follow-up/follow-up/store/open-item"
import { requestsFor } from "@/lib/integration/neighbours/queries/requests"
import { saveRequestInput } from "@/lib/integration/neighbours/schema/inputs"
import { saveNeighbour } from "@/lib/integration/neighbours/store/neighbours"
import { saveRequest } from "@/lib/integration/neighbours/store/requests"
import { db, inTransaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { deputy, handed, on, reply, unitLink } from "@/tests/store/deputies/replies/office"
import { plenaryWithStaff } from "@/tests/store/session/tasks/stage"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { makeUser } from "./users"

type Fields = Readonly<Record<string, string>>

type Kit = {
  /** How the name of its LinkForm begins. */
  readonly form: string
  /** With these it is taken. The first is the text that must not be lost. */
  readonly typed: Fields
  /** With these in their place it is refused, for `reason`. */
  readonly wrong: Fields
  readonly reason: string
  /** The value of the button `then`, where the form has several. */
  readonly button?: string
}

const TOO_LONG = "内容过长"

/** One form of each area that has pages below a link. */
export const LINK_KITS = {
  tasks: { form: "finish-task", typed: { result: "车已订好" }, wrong: { result: "长".repeat(2001) }, reason: TOO_LONG },
  cars: {
    form: "request",
    typed: { purpose: "参加座谈", toName: "县政府", day: "2027-06-15", time: "09:00" },
    wrong: { toName: "长".repeat(120) },
    reason: TOO_LONG,
  },
  "follow-up": {
    form: "accept",
    typed: { ownerName: "程子杰" },
    wrong: { ownerName: "长".repeat(300) },
    reason: TOO_LONG,
  },
  record: {
    form: "entry",
    typed: { note: "走访了三户", title: "走访选民" },
    wrong: { title: "长".repeat(500) },
    reason: TOO_LONG,
  },
  rating: {
    form: "rating",
    typed: { reason: "路已修好", attitude: "satisfied", result: "satisfied" },
    wrong: { reason: "", result: "dissatisfied" },
    reason: "请写明理由",
  },
  reply: {
    form: "reply:",
    typed: { text: "资金紧张，暂缓实施。", replyClass: "C", signedBy: "高志远" },
    wrong: { replyClass: "B" },
    reason: "请写明承诺事项",
  },
  suggestions: {
    form: "writing",
    typed: { grounds: "村里的公路太窄。", title: "关于加宽公路的建议", plan: "加宽路面。" },
    wrong: { plan: "宽".repeat(5000) },
    reason: "请删减",
    button: "handIn",
  },
  neighbours: {
    form: "answer",
    typed: { note: "准时参加", answer: "yes", answeredBy: "韩雪松" },
    wrong: { answeredBy: "长".repeat(120) },
    reason: TOO_LONG,
  },
} satisfies Record<string, Kit>

export type KitName = keyof typeof LINK_KITS

/** Fills the database so that each form can be sent once. Returns the addresses of their pages, and of the deputy's standing link. */
export async function stageLinkKits(): Promise<Record<KitName | "home", string>> {
  const now = on("2026-03-12")
  const desk = await makeUser("links", "ADMINISTRATOR")
  const [signer, roads] = [await deputy(desk, "郑链", "13900009001"), "县链路局"]
  const part = { name: roads, part: "alone" } as const
  const [[toRate], [toAnswer]] = [await handed(desk, [signer], part), await handed(desk, [signer], part)]
  accepted(await reply(await unitLink(desk, roads), toRate, "2026-03-11"))
  const [{ path: home }] = await standingLinksFor(desk, { personId: signer.personId })
  const [{ path: unit }] = await standingLinksFor(desk, { unit: roads })

  const mandate = { personId: signer.personId, category: "DEPUTY" } as const
  const body = await db().body.create({ data: { name: "链县人大", kind: "congress", members: { create: mandate } } })
  const intake = { intakeId: newId(), title: "闭会期间", year: 2026, source: `body:${body.id}`, signersNeeded: 3 }
  const { intakeId } = accepted(await saveIntake(desk, intakeInput.parse(intake), now))

  const base = placeInput.parse({ name: "链县机关" })
  const { placeId: baseId } = accepted(await inTransaction((tx) => savePlace(tx, desk, base)))
  accepted(await saveCarRule(desk, carRuleInput.parse({ baseId })))

  const draft = { title: "整治河道", sourceKind: "decision", unit: roads, deadline: "3个月" } as const
  const item = accepted(await inTransaction((tx) => openItemIn(tx, desk, { ...draft, supervisorId: desk.id }, now)))

  const liaison = { name: "链县委办", liaisonName: "韩雪松", liaisonPhone: "19900002101" }
  const { id: neighbourId } = accepted(await saveNeighbour(desk, liaison, now))
  const time = { neighbourId, leaderName: "邵立群", matter: "联席会议", day: "2027-06-15", from: "09:00", to: "10:00" }
  accepted(await saveRequest(desk, saveRequestInput.parse(time), on("2027-01-04")))
  const [{ path: neighbours }] = await requestsFor(desk, { since: now })

  const { owner, addTask } = await plenaryWithStaff()
  await addTask("订车", { proof: "words" })
  return {
    home,
    neighbours,
    tasks: `/p/${owner.link}/tasks`,
    cars: `${home}/cars`,
    "follow-up": `${unit}/follow-up?item=${item.id}`,
    record: `${home}/record`,
    rating: `${home}/replies?id=${toRate}`,
    reply: `${unit}/handling/${toAnswer}`,
    suggestions: `${home}/suggestions/${newId()}?write=suggestion&intake=${intakeId}`,
  }
}
