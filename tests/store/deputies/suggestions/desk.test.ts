import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { expect, it } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { deskPage, handOverList } from "@/lib/deputies/suggestions/queries/pages"
import { unitProposals } from "@/lib/deputies/suggestions/queries/similar"
import { waiting } from "@/lib/deputies/suggestions/queries/waiting"
import { textMark } from "@/lib/deputies/suggestions/rules/text"
import { deskItemInput, deskView, handOverInput, planInput } from "@/lib/deputies/suggestions/schema/inputs"
import {
  acceptItems,
  checkAgain,
  mergeItems,
  renumberItem,
  sendBackItems,
} from "@/lib/deputies/suggestions/store/check"
import { handOver, planUnits, takeBackHandOver } from "@/lib/deputies/suggestions/store/hand-over"
import { saveOwnDraft } from "@/lib/deputies/suggestions/store/own-draft"
import { deleteItems, saveAtDesk } from "@/lib/deputies/suggestions/store/staff-entry"
import { writeBackup } from "@/lib/platform/backup/write"
import { closeDb, db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { makeDatabase } from "@/tests/support/clone"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { draftOf, EARLY, handedIn, itemOf, LATE, sessionWithIntake, step, TEXT } from "./session"

freshDatabase()

it("staff enter a paper once and correct it; a change of content costs the signatures given by link, a mended word does not", async () => {
  const session = await sessionWithIntake("a")
  const { organiser, intakeId, deputy } = session
  const nameOf = (at: number): string => deputy(at).name
  const paper = {
    ...TEXT,
    itemId: newId(),
    intakeId,
    kind: "motion",
    lead: nameOf(0),
    signers: `${nameOf(1)} ${nameOf(0)}`,
  }
  const save = (fields: object) => saveAtDesk(organiser, deskItemInput.parse({ ...paper, ...fields }), LATE)
  expect(await save({ signers: "无此人" })).toMatchObject({ refusal: { code: "signer_not_listed", input: "signers" } })
  accepted(await save({}))
  accepted(await save({}))
  expect(codeOf(await save({ itemId: newId() }))).toBe("suggestion_sent_twice")
  const check = () => acceptItems(organiser, { itemIds: [paper.itemId], subject: "" }, LATE)
  expect(codeOf(await check())).toBe("motion_was_late")
  const lines = await waiting({
    actor: organiser,
    now: LATE,
    locale: "zh-CN",
    zone: "Asia/Shanghai",
    personId: null,
    events: new Map(),
  })
  expect(lines.map(({ code }) => code)).toEqual(["motion_short", "suggestions_to_check"])
  accepted(await save({ receivedAt: "2027-01-14T11:00" }))
  expect(codeOf(await check())).toBe("motion_falls_short")
  accepted(await save({ signers: `${nameOf(1)}、${nameOf(2)}` }))
  accepted(await check())
  expect(await itemOf(paper.itemId)).toMatchObject({
    number: "1",
    version: 1,
    signers: [0, 1, 2].map((at) => ({ name: nameOf(at) })),
  })

  const itemId = await handedIn(session, [3, 4])
  const own = { itemId, kind: "suggestion", lead: nameOf(3), signers: "" }
  const answers = async () =>
    (await itemOf(itemId)).signers.map(({ answer, signedVersion }) => `${answer} ${signedVersion}`)
  accepted(await save({ ...own, plan: "重新铺设！", seen: textMark(TEXT), wordingOnly: true }))
  expect(await answers()).toEqual(["signed 1", "signed 1"])
  accepted(await save({ ...own, plan: "改线。", seen: textMark((await itemOf(itemId)).text) }))
  expect(await answers()).toEqual(["signed 1", "invited 1"])
  expect(codeOf(await deleteItems(organiser, { itemIds: [itemId] }, LATE))).toBe("suggestion_is_deputys")
  expect(await deskPage(await makeUser("other", "ORGANISER"), deskView.parse({}), LATE)).toBeNull()
})

it("items are sent back, numbered, merged and handed over once, each unit with a follow-up item, and that can be taken back", async () => {
  const session = await sessionWithIntake("b")
  const { organiser, deputy } = session
  const ids = [
    await handedIn(session, [0]),
    await handedIn(session, [1]),
    await handedIn(session, [2], { title: "关于建桥的建议" }),
  ]
  const [first = "", second = "", third = ""] = ids
  accepted(await sendBackItems(organiser, { itemIds: [third], reason: "请写明地点" }, EARLY))
  accepted(
    await saveOwnDraft(
      deputy(2),
      draftOf(session, { itemId: third, title: "关于在南坪建桥的建议", seen: textMark((await itemOf(third)).text) }),
      EARLY,
    ),
  )
  expect(codeOf(await checkAgain(organiser, { itemIds: [third] }, EARLY))).toBe("suggestion_being_rewritten")
  accepted(await step(deputy(2), third, "handIn", LATE))
  const check = () => acceptItems(organiser, { itemIds: ids, subject: "工业交通" }, LATE)
  expect((await Promise.all([check(), check()])).map(accepted).sort()).toEqual([0, 3])
  expect((await Promise.all(ids.map(itemOf))).map(({ number }) => number)).toEqual(["1", "2", "3"])
  expect(codeOf(await renumberItem(organiser, { itemId: first, number: "第０２号" }, LATE))).toBe(
    "suggestion_number_taken",
  )
  accepted(await mergeItems(organiser, { itemIds: [first, second], intoId: first }, LATE))

  const plan = (fields: object) =>
    planUnits(
      organiser,
      planInput.parse({ itemIds: [second], mode: "lead", unit: "交通局", others: ["财政局"], ...fields }),
      LATE,
    )
  expect(await plan({})).toMatchObject({ refusal: { code: "handling_unit_unknown", names: ["交通局", "财政局"] } })
  accepted(await plan({ addsUnits: true }))
  const { rows } = await handOverList(organiser, session.intakeId, LATE)
  expect(rows.map(({ item, merged }) => [item.id, item.units.length, merged.map(({ id }) => id)])).toEqual([
    [first, 2, [second]],
    [third, 0, []],
  ])
  const hand = (fields: object) =>
    handOver(
      organiser,
      handOverInput.parse({ itemIds: ids, day: "2027-01-14", supervisorId: organiser.id, ...fields }),
      LATE,
    )
  expect(await hand({})).toMatchObject({ refusal: { code: "suggestion_without_unit", count: 1 } })
  expect(codeOf(await hand({ day: "2027-01-15" }))).toBe("hand_over_day_wrong")
  accepted(await plan({ itemIds: [third], mode: "separately" }))
  expect((await Promise.all([hand({}), hand({})])).map(accepted).sort()).toEqual([0, 3])
  const followed = async () =>
    (await db().followUpItem.findMany({ include: { unit: true }, orderBy: { number: "asc" } })).map(
      ({ unit, due, state }) => `${unit.name} ${due.slice(0, 7)} ${state}`,
    )
  const led = ["交通局 2027-04 assigned", "财政局 2027-02 assigned"]
  expect(await followed()).toEqual([...led, ...led, "交通局 2027-04 assigned", "财政局 2027-04 assigned"])

  accepted(await step(deputy(2), third, "withdraw", LATE))
  accepted(await takeBackHandOver(organiser, { itemIds: [second], reason: "单位有误" }, LATE))
  expect((await followed()).filter((line) => !line.endsWith("withdrawn"))).toEqual([])
  expect(await itemOf(first)).toMatchObject({
    state: "accepted",
    units: [{ name: "交通局", part: "lead" }, { name: "财政局" }],
  })
  const unplanned = await handedIn(session, [3], { title: "关于修渠的建议" })
  accepted(await acceptItems(organiser, { itemIds: [unplanned], subject: "" }, LATE))
  const unitsAfter = async (fields: object) => {
    accepted(await hand(fields))
    return (await Promise.all([first, second, unplanned].map(itemOf))).map(({ units }) => units[0]?.name)
  }
  expect(await unitsAfter({ itemIds: [first, unplanned], unit: "财政局" })).toEqual(["交通局", "交通局", "财政局"])
  accepted(await takeBackHandOver(organiser, { itemIds: [first], reason: "单位有误" }, LATE))
  expect(await unitsAfter({ itemIds: [first], unit: "财政局" })).toEqual(["财政局", "财政局", "财政局"])
})

it("a unit is proposed from a similar item of an earlier time, also from a restored back-up", async () => {
  const session = await sessionWithIntake("c")
  const { organiser } = session
  const earlier = await handedIn(session, [0], {
    title: "关于维修灌溉渠道的建议",
    cause: "",
    grounds: "渠道渗漏，稻田缺水。",
    plan: "衬砌干渠。",
  })
  accepted(await acceptItems(organiser, { itemIds: [earlier], subject: "" }, EARLY))
  const input = { itemIds: [earlier], unit: "水利局", addsUnits: true, day: "2027-01-13", supervisorId: organiser.id }
  accepted(await handOver(organiser, handOverInput.parse(input), EARLY))
  const itemIds = [
    await handedIn(session, [1], {
      title: "请疏通南坪村的渠道",
      cause: "",
      grounds: "插秧时灌溉不上。",
      plan: "清淤。",
    }),
    await handedIn(session, [2], {
      title: "关于维修乡镇图书馆分馆屋顶的建议",
      cause: "",
      grounds: "居民无处借书，旧馆年久破损，雨天无法开放，读者意见很大。",
      plan: "新建分馆。",
    }),
  ]
  const expected = [
    { unit: "", offers: [{ unit: "水利局", because: [{ id: earlier }] }] },
    { unit: "", offers: [] },
  ]
  expect(accepted(await unitProposals(organiser, { itemIds }))).toMatchObject(expected)

  const source = process.env.DATABASE_URL ?? ""
  const folder = mkdtempSync(path.join(tmpdir(), "suggestions-"))
  const file = path.join(folder, "backup")
  const target = await makeDatabase()
  try {
    await writeBackup(source, file, { version: "1", madeAt: EARLY, key: null })
    await loadBackup(target.url, { file, key: null }, { force: true })
    await closeDb()
    process.env.DATABASE_URL = target.url
    expect(accepted(await unitProposals(organiser, { itemIds }))).toMatchObject(expected)
  } finally {
    await closeDb()
    process.env.DATABASE_URL = source
    await target.drop()
    rmSync(folder, { recursive: true })
  }
})
