import { beforeEach, describe, expect, it } from "vitest"
import { membersPage } from "@/lib/core/directory/queries/body-pages"
import { directorySheet } from "@/lib/core/directory/queries/export"
import { findUnits, unitFor, unitsPage } from "@/lib/core/directory/queries/units"
import { addPersonInput, directoryView, unitInput } from "@/lib/core/directory/schema/inputs"
import { addPerson } from "@/lib/core/directory/store/people"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { addUnitName } from "@/lib/core/directory/store/unit-names"
import { mergeUnits, saveUnit } from "@/lib/core/directory/store/units"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { makeUser } from "../people/office"
import { bodyWith, importInto } from "./office"

freshDatabase()

let organiser: UserActor
let clerk: UserActor
beforeEach(async () => {
  await emptyTables("User", "Person", "Unit", "Body", "Event")
  organiser = await makeUser("organiser", "ORGANISER")
  clerk = await makeUser("clerk", "CLERK")
})

const FINANCE = "清溪县财政局"
const view = (given: object = {}) => directoryView.parse(given)
const save = (actor: UserActor, given: object) => saveUnit(actor, unitInput.parse(given))
const add = (given: object) => addPerson(organiser, addPersonInput.parse({ sex: "", ...given }))

describe("units", () => {
  it("are found by pinyin without their place, and offered for a wrong character", async () => {
    await bodyWith(organiser, "常委会", `姓名,单位\n王伟,${FINANCE}\n李娜,清溪县水利局`)
    for (const q of ["caizheng", "czj", "qxxczj", "财政"]) {
      expect((await unitsPage(organiser, view({ q })))?.rows, q).toMatchObject([{ name: FINANCE }])
      expect(await findUnits(organiser, q, 5), q).toMatchObject([{ name: FINANCE, near: undefined }])
    }
    for (const q of ["清溪县财正局", "财正局"])
      expect(await findUnits(organiser, q, 5), q).toMatchObject([{ name: FINANCE, near: true }])
    expect(await findUnits(clerk, "czj", 5)).toEqual([])
  })

  it("are neither taken over by adding nor merged by renaming, also when they are hidden", async () => {
    await bodyWith(organiser, "常委会", `姓名,单位\n王伟,${FINANCE}`)
    accepted(await save(organiser, { name: "县档案馆", otherNames: ["档案馆"] }))
    accepted(await save(clerk, { name: "临时单位" }))
    for (const before of ["", "临时单位"]) {
      for (const name of [FINANCE, "县档案馆"]) expect(codeOf(await save(clerk, { before, name }))).toBe("unit_known")
      expect(codeOf(await save(clerk, { before, name: "档案馆" }))).toBe("unit_name_taken")
    }
    expect(codeOf(await addUnitName(clerk, { name: "临时单位", otherName: FINANCE }))).toBe("unit_known")
    expect(await unitFor(organiser, "县档案馆")).toMatchObject({ otherNames: ["档案馆"] })
    expect(await unitFor(clerk, "县档案馆")).toBeNull()
  })

  it("are merged by an organiser, with people, names and liaison, and the link of the one that goes is revoked", async () => {
    const list = `姓名,单位\n王伟,${FINANCE}\n李娜,县财政局`
    const { member } = await bodyWith(organiser, "常委会", list, { keeperIds: [clerk.id] })
    const liaisonIds = [member("李娜").personId]
    accepted(await save(organiser, { before: "县财政局", name: "县财政局", otherNames: ["财政局"], liaisonIds }))
    for (const unit of [FINANCE, "县财政局"]) accepted(await issueStandingLink(organiser, { unit }, NOW))
    const own = await db().standingLink.findFirstOrThrow({ where: { unit: { name: FINANCE } } })
    const pair = { kept: FINANCE, gone: "县财政局" }
    expect(codeOf(await mergeUnits(clerk, pair, NOW))).toBe("not_allowed")
    accepted(await mergeUnits(organiser, pair, NOW))
    const merged = await unitFor(organiser, FINANCE)
    expect(merged).toMatchObject({ people: 2, liaison: { name: "李娜" } })
    expect(merged?.otherNames.sort()).toEqual(["县财政局", "财政局"])
    expect(await unitFor(organiser, "县财政局")).toBeNull()
    expect(await db().standingLink.findMany({ where: { revokedAt: null } })).toEqual([own])
  })

  it("are meant by their other names and short names in forms and imports", async () => {
    const { bodyId } = await bodyWith(organiser, "常委会", `姓名,单位\n王伟,${FINANCE}`)
    accepted(await save(organiser, { before: FINANCE, name: FINANCE, shortName: "县财政" }))
    accepted(await addUnitName(organiser, { name: FINANCE, otherName: "财政局" }))
    accepted(await add({ name: "赵敏", unit: "县财政" }))
    expect(await importInto(organiser, bodyId, "姓名,单位\n王伟,财政局\n李娜,财政局")).toMatchObject({
      created: 1,
      unchanged: 1,
    })
    expect((await unitsPage(organiser, view()))?.rows).toMatchObject([{ name: FINANCE, people: 3 }])
  })
})

it("sorts a body's members, and exports every row that passes the filter", async () => {
  const lines = Array.from(
    { length: 60 },
    (_, at) => `赵${String.fromCodePoint(0x4e30 + at)},${at < 55 ? "财政局" : "水利局"},${at + 1}`,
  )
  const { bodyId } = await bodyWith(organiser, "常委会", ["姓名,单位,排名", ...lines].join("\n"))
  expect((await membersPage(organiser, bodyId, view({ sort: "-rank" }), NOW))?.rows[0]?.rank).toBe(60)
  const rowsOf = async (list: "people" | "units" | "members", actor = organiser) =>
    (await directorySheet(actor, list, view({ q: "财政", body: bodyId, sort: "-rank" }), NOW, "zh-CN"))?.rows.length
  expect([await rowsOf("people"), await rowsOf("members"), await rowsOf("units")]).toEqual([55, 55, 1])
  expect(await rowsOf("members", clerk)).toBeUndefined()
})
