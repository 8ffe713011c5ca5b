import { must } from "@/lib/cli/demo/must"
import { previewPeople } from "@/lib/core/directory/queries/import-people"
import { standingToken } from "@/lib/core/directory/queries/standing-links"
import { KEEP, KEYS } from "@/lib/core/imports/schema/preview"
import { leaderOrderFor } from "@/lib/core/rank/queries/leaders"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { checkedHolder } from "@/lib/workflows/links/queries/check"
import { tryDigits } from "@/lib/workflows/links/store/check"
import type { SmallSession } from "./make-plan"
import { act } from "./visitor"

export const personIdOf = async (name: string): Promise<string> =>
  (await db().person.findFirstOrThrow({ where: { name } })).id

/** The token in the address of a person's or a unit's standing link. */
export const standingTokenOf = async (holder: { personId: string } | { unitId: string }): Promise<string> =>
  standingToken((await db().standingLink.findFirstOrThrow({ where: holder })).id)

/** The congress as a body, a unit with its liaison, two merged records, and standing links. */
export async function makeDirectory({ ids: { eventId } }: SmallSession) {
  const { id: keeperId } = await db().user.findUniqueOrThrow({ where: { loginName: "shenhe" } })
  const congress = { name: "云溪县人民代表大会", kind: "congress", term: "第十九届", keeperIds: [keeperId] }
  await act("bodyFromEvent", { eventId, category: "DEPUTY", ...congress })
  const { id: bodyId } = await db().body.findFirstOrThrow()
  await act("takeBody", { eventId, bodyId, own: true })
  const unit = "县教育局"
  await act("saveUnit", {
    before: unit,
    name: unit,
    shortName: "教育局",
    otherNames: ["县教体局"],
    liaisonIds: [await personIdOf("闫芳")],
  })
  const { id: unitId } = await db().unit.findFirstOrThrow({ where: { name: unit } })

  await act("createBody", { name: "常委会机关工作人员", kind: "staff" })
  const staff = await db().body.findFirstOrThrow({ where: { kind: "staff" } })
  const person = { sex: "", unit: "代表工委" }
  await act("addPerson", { ...person, name: "何建军", phone: "19900001020", bodyId: staff.id })
  await act("addPerson", { ...person, name: "何建君", phone: "19900001021", namesake: true })
  await act("merge", { keptId: await personIdOf("何建军"), goneIds: [await personIdOf("何建君")] })

  const personId = await personIdOf("王伟")
  for (const holder of [{ personId }, { unit }]) await act("issueStandingLink", { holder })
  return {
    bodyId,
    personId,
    standingLink: await standingTokenOf({ personId }),
    unitLink: await standingTokenOf({ unitId }),
  }
}

/** The plan of the year with a body's rhythm. */
export async function makeYearPlan(bodyId: string): Promise<void> {
  const line = { lineId: crypto.randomUUID(), year: 2027, kind: "work", span: "year", day: "2027-01-01" }
  await act("saveYearLine", { ...line, title: "养老服务专题调研" })
  const revision = (await db().yearPlan.findFirst())?.revision ?? 0
  await act("saveYearPlan", { year: 2027, revision, intro: "围绕全县中心工作依法履职。" })
  await act("saveRhythm", { bodyId, everyMonths: 12, firstMonth: 1, date: 12, noticeDays: 30 })
}

/** A phone list with a column of the office's own, records that are told apart, and the order of the leaders. */
export async function makeDirectoryChoices({ admin }: SmallSession): Promise<void> {
  const file = new File(["姓名,单位,手机,专长\n秦海峰,县水务局,19900001030,水利工程"], "通讯录.csv")
  const answers = { [KEYS.column("专长")]: KEEP }
  const sent = { name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) }
  const { digest } = must("phone list", await previewPeople(admin, { file: sent, answers }))
  await act("importPhoneList", { file, answers, digest })
  await act("tellPersonsApart", { firstId: await personIdOf("王伟"), secondId: await personIdOf("韦涛") })
  await act("tellUnitsApart", { first: "东山村", second: "东山小学" })
  const order = await leaderOrderFor(admin, clock.now())
  await act("confirmLeaderOrder", {
    personIds: [await personIdOf("崔毅"), await personIdOf("刘洋")],
    shown: order?.shown,
  })
}

/** A deputy mistypes the four digits that her link asks for. */
export async function makeLinkCheck({ idOf, linkOf }: SmallSession): Promise<void> {
  const holder = must("holder", (await checkedHolder({ participationId: idOf("徐兰") })) ?? undefined)
  await tryDigits(linkOf("徐兰"), holder, "1010", clock.now())
}
