import { beforeAll, beforeEach, describe, expect, it, vi } from "vitest"
import { GET as download } from "@/app/p/[link]/materials/[materialId]/file/route"
import { GET as papersPage } from "@/app/p/[link]/materials/route"
import { GET as home } from "@/app/p/[link]/route"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { standingAddresses } from "@/lib/core/directory/store/standing-addresses"
import { eventFor } from "@/lib/core/events/queries/access"
import { loadAttachmentBoard, loadAttachments } from "@/lib/day/materials/queries/attachments"
import { materialsOf } from "@/lib/day/materials/queries/materials"
import { MATERIAL_LIMITS } from "@/lib/day/materials/schema"
import { archivePart } from "@/lib/day/materials/store/archive"
import {
  addAttachment,
  moveAttachment,
  removeAttachment,
  replaceAttachment,
} from "@/lib/day/materials/store/attachments"
import { setReading } from "@/lib/day/materials/store/edit"
import { tellAttachments } from "@/lib/day/materials/store/tell-attachments"
import { aside } from "@/lib/platform/aside"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { tickInput } from "@/lib/workflows/by-hand/schema"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { rowsToCopy } from "@/lib/workflows/event-file/queries/parts"
import { eventFileOf } from "@/lib/workflows/event-file/store/export"
import { importEvent } from "@/lib/workflows/event-file/store/import"
import { holderAt, recordReading } from "@/lib/workflows/personal-page/store"
import { loadAgendaTable } from "@/lib/workflows/small-meetings/queries/agenda"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { saveAgendaInput } from "@/lib/workflows/small-meetings/schema/agenda"
import { saveAgenda } from "@/lib/workflows/small-meetings/store/agenda"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { keepRows } from "@/tests/support/actions/kept-world"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, refusalOf, smallOffice } from "@/tests/support/small-office"
import { pdfFile, readablePaper } from "./papers"

freshDatabase()

const NAMES = ["郑怀远", "丁一", "高峰", "沈军"]
const pdf = (name: string, text = name): File => pdfFile([text], name)

/** 高峰 is called for the second item only, and 沈军 is not invited. The notice has not gone out. */
async function boardMeeting() {
  let time = MONDAY.getTime()
  const pass = (): Date => {
    time += 600_000
    vi.spyOn(clock, "now").mockReturnValue(new Date(time))
    return new Date(time)
  }
  pass()
  const { admin, hold, personIds } = await smallOffice("县人大常委会办公室", NAMES)
  for (const [at, id] of personIds.entries())
    await db().person.update({ where: { id }, data: { email: `person${at}@example.cn` } })
  const { eventId, meetingId } = await hold({ personIds: personIds.slice(0, 2) })
  const table = async () => (await loadAgendaTable(admin, await smallMeetingFor(admin, meetingId), pass())).table
  const setAgenda = async (rows: readonly object[]) =>
    accepted(
      await editPlan(saveAgenda)(
        admin,
        saveAgendaInput.parse({ meetingId, revision: (await table()).revision, rows }),
        pass(),
      ),
    )
  await setAgenda([
    { title: "人事事项", minutes: 30 },
    { title: "预算调整", minutes: 30, attendees: [{ personId: personIds[2], name: "高峰" }] },
  ])
  const linkOf = async (name: string): Promise<string> => {
    const { id } = await db().participation.findFirstOrThrow({ where: { eventId, person: { name } } })
    return accepted(await linkTokensFor(admin, eventId, [id]))[0].path.slice("/p/".length)
  }
  const open = async (route: typeof download, name: string, materialId = "") =>
    route(new Request("http://localhost/"), { params: Promise.resolve({ link: await linkOf(name), materialId }) })
  const add = (file: File, agendaItem = "") => addAttachment(admin, { eventId, meetingId, agendaItem, file })
  /** Takes all waiting messages as delivered. Returns their texts by name. */
  const deliver = async (): Promise<[string, string][]> => {
    const waiting = await db().outboxMessage.findMany({ where: { sentAt: null, kind: { not: "calendar" } } })
    await db().outboxMessage.updateMany({ data: { sentAt: pass() } })
    await db().handMessage.updateMany({ data: { toldAt: pass(), how: "direct" } })
    await db().heardFact.updateMany({ data: { toldAt: pass() } })
    return waiting.map(({ payload }) => payload as { name: string; text: string }).map(({ name, text }) => [name, text])
  }
  return {
    ...{ admin, eventId, meetingId, pass, add, open, deliver, table, setAgenda, linkOf },
    drop: async (file: File, agendaItem = "") => accepted(await add(file, agendaItem)).materialId,
    send: async () => accepted(await editPlan(sendMeetingNotice)(admin, { meetingId }, pass())),
    groupText: async () => (await groupTextOf((await untoldFor(admin, pass(), eventId)).matters[0]))?.text,
  }
}

let meeting: Awaited<ReturnType<typeof boardMeeting>>
let kept: Awaited<ReturnType<typeof keepRows>>
beforeAll(async () => {
  meeting = await boardMeeting()
  kept = await keepRows()
})
beforeEach(async () => {
  await kept.restore()
  meeting.pass()
})

describe("a file that is dropped on a meeting", () => {
  it("is judged by its content, and refused with its cause", async () => {
    const { add, admin, meetingId } = meeting
    const workbook = await aside("writeWorkbook", [{ name: "一", columns: [{ header: "项目", width: 9 }], rows: [] }], {
      author: "",
    })
    const tried = [
      new File([new Uint8Array(workbook)], "预算.xlsx"),
      new File([new Uint8Array([0x89, 0x50, 0x4e, 0x47])], "照片.html"),
      new File(["<script>alert(1)</script>"], "议程.pdf"),
      new File(["%PDF-1.4 and nothing else"], "损坏.pdf"),
      new File([new Uint8Array(MATERIAL_LIMITS.fileMb * 2 ** 20 + 1)], "大.pdf"),
      pdf("报告.pdf", "机密★1年\n工作报告"),
      new File([new Uint8Array(workbook)], "预算.xlsx"),
    ]
    const codes = []
    for (const file of tried) codes.push(refusalOf(await add(file)))
    expect(codes).toEqual([
      "ok",
      "ok",
      "upload_wrong_kind",
      "pdf_damaged",
      "upload_too_big",
      "file_marked_secret",
      "attachment_exists",
    ])
    expect(refusalOf(await add(pdf("a.pdf"), "并无此项"))).toBe("attachment_item_gone")
    expect((await loadAttachmentBoard(admin, meetingId)).attachments.map(({ name }) => name)).toEqual([
      "预算.xlsx",
      "照片.png",
    ])
  })

  it("is one of a limited number, and takes no number from a paper and no place among them", async () => {
    const { add, admin, eventId, pass } = meeting
    const picture = (at: number): File => new File([new Uint8Array([0xff, 0xd8, 0xff])], `${at}.jpg`)
    for (let at = 0; at < MATERIAL_LIMITS.attachments; at += 1) accepted(await add(picture(at)))
    expect(refusalOf(await add(picture(99)))).toBe("too_many_files")
    const paperId = await readablePaper(admin, { eventId, number: 1, form: "screen" }, pass())
    expect((await materialsOf(eventId)).map(({ id }) => id)).toEqual([paperId])
  })

  it("is downloaded by those who are invited to its meeting or its item, until the meeting is cancelled", async () => {
    const { drop, send, open, linkOf, admin, meetingId, table, pass } = meeting
    const file = pdf("议程.pdf")
    const ids = [await drop(file), await drop(pdf("名单.pdf"), "人事事项"), await drop(pdf("预算.pdf"), "预算调整")]
    const statuses = (name: string) => Promise.all(ids.map(async (id) => (await open(download, name, id)).status))
    await linkOf("丁一")
    expect(await statuses("丁一")).toEqual([404, 404, 404])
    await send()
    expect(await statuses("丁一")).toEqual([200, 200, 200])
    await linkOf("高峰")
    expect(await statuses("高峰")).toEqual([404, 404, 200])

    const answer = await open(download, "丁一", ids[0])
    expect(await answer.arrayBuffer()).toEqual(await file.arrayBuffer())
    expect(Object.fromEntries(answer.headers)).toMatchObject({
      "content-type": "application/octet-stream",
      "content-disposition": `attachment; filename="document.pdf"; filename*=UTF-8''${encodeURIComponent("议程.pdf")}`,
      "x-content-type-options": "nosniff",
      "cache-control": "private, no-store",
    })
    expect(await (await open(home, "丁一")).text()).toMatch(new RegExp(`/materials#${meetingId}"[^>]*>3 个附件<`))
    expect(await (await open(home, "高峰")).text()).toContain(">1 个附件<")
    const listed = await (await open(papersPage, "高峰")).text()
    expect(listed).toContain("预算.pdf")
    expect(listed).not.toContain("名单.pdf")

    accepted(await editPlan(callOffMeeting)(admin, { meetingId, revision: (await table()).revision }, pass()))
    expect(await statuses("丁一")).toEqual([404, 404, 404])
    expect(await (await open(home, "丁一")).text()).not.toContain("个附件")
  })

  it("follows its item when that is reworded, and reaches no more people when the item goes", async () => {
    const { drop, send, open, table, setAgenda, admin, eventId } = meeting
    const [staff, budget] = [await drop(pdf("名单.pdf"), "人事事项"), await drop(pdf("预算.pdf"), "预算调整")]
    await setAgenda([{ ...(await table()).rows[1], title: "预算调整方案" }])
    await send()
    expect((await open(download, "高峰", budget)).status).toBe(200)
    expect((await open(download, "高峰", staff)).status).toBe(404)
    expect((await open(download, "丁一", staff)).status).toBe(200)
    accepted(await moveAttachment(admin, { eventId, materialId: staff, agendaItem: "预算调整方案" }))
    expect((await open(download, "高峰", staff)).status).toBe(200)
  })

  it("is in the archive and the event file, and stays out of next year's copy", async () => {
    const { drop, admin, eventId, pass } = meeting
    const file = new File([new Uint8Array([0xff, 0xd8, 0xff])], "会场.jpg")
    await drop(file)
    const access = await eventFor(admin, eventId)
    const input = { ...access, actor: admin, now: pass(), locale: "zh-CN" } as const
    const [paper] = (await archivePart(input, { materials: [] })).papers
    expect(accepted(await paper.file())).toMatchObject({ fileName: "会场.jpg", bytes: Buffer.from([0xff, 0xd8, 0xff]) })
    const { tables } = await eventFileOf(access.event, true, pass())
    expect(tables).toMatchObject({ Material: [{ downloadable: true }], MaterialFile: [{ name: "会场.jpg", pages: 0 }] })
    const imported = accepted(await importEvent(admin, { tables }, { startsOn: "", title: "导入的会" }, pass()))
    expect(await loadAttachments(db(), imported.eventId)).toMatchObject([{ name: "会场.jpg", bytes: 3 }])
    const next = { startsOn: "2028-03-07", title: "明年的会" }
    const copy = accepted(await importEvent(admin, { tables: await rowsToCopy(eventId) }, next, pass()))
    expect(await db().material.count({ where: { eventId: copy.eventId } })).toBe(0)
  })
})

describe("the notice", () => {
  it("names the files that exist when it is worded, in the mail and in the text for a group", async () => {
    const { drop, send, deliver, groupText, admin, eventId, meetingId } = meeting
    const gone = await drop(pdf("草稿.pdf"))
    await drop(pdf("预算.pdf"), "预算调整")
    await drop(pdf("名单.pdf"), "人事事项")
    await send()
    expect((await loadAttachmentBoard(admin, meetingId)).peopleToTell).toBe(0)
    accepted(await removeAttachment(admin, { eventId, materialId: gone }))
    expect(await groupText()).toContain("\n附件（请在个人页面下载）：名单.pdf、预算.pdf\n")
    const mails = new Map(await deliver())
    expect(mails.get("丁一")).toContain("名单.pdf、预算.pdf")
    expect(mails.get("高峰")).toContain("附件（请在个人页面下载）：预算.pdf\n")
  })

  it("leaves those to be told singly whom the text for a group does not get to the files", async () => {
    const { drop, send, admin, eventId, pass } = meeting
    await drop(pdf("名单.pdf"), "人事事项")
    await send()
    // 郑怀远 has his page from before.
    const { id } = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "郑怀远" } } })
    const home = (await transaction((tx) => standingAddresses(tx, [id], pass()))).get(id)
    await recordReading((await holderAt(home, pass())).places, { viewer: null, shownAt: MONDAY })
    const waiting = async () => (await untoldFor(admin, pass(), eventId)).matters
    const [{ round }] = await waiting()
    accepted(await tickLines(admin, tickInput.parse({ round, how: "group" }), pass()))
    const left = (await waiting()).flatMap(({ open }) => open)
    expect(left.map(({ name, words }) => [name, ...words.lines.map(({ text }) => text)])).toEqual([
      ["丁一", "附件（请在个人页面下载）：名单.pdf"],
    ])
    expect(await meeting.groupText()).toContain("会议附件已发至本群")
    accepted(await tickLines(admin, tickInput.parse({ round, how: "group" }), pass()))
    expect((await waiting()).flatMap(({ open }) => open)).toEqual([])
  })

  it("is followed by one message for all later files, to those whom they concern", async () => {
    const { drop, send, deliver, groupText, admin, eventId, meetingId, pass, open } = meeting
    const materialId = await drop(pdf("议程.pdf"))
    await send()
    await deliver()
    await drop(pdf("名单.pdf"), "人事事项")
    const second = pdf("议程（修订）.pdf")
    accepted(await replaceAttachment(admin, { eventId, materialId, file: second }))
    expect(await (await open(download, "丁一", materialId)).arrayBuffer()).toEqual(await second.arrayBuffer())
    expect(await deliver()).toEqual([])
    expect((await loadAttachmentBoard(admin, meetingId)).peopleToTell).toBe(2)

    accepted(await tellAttachments(admin, { eventId, meetingId }, pass()))
    const both = /附件已更新：议程（修订）\.pdf.*新增附件：名单\.pdf/s
    expect(await groupText()).toMatch(both)
    const mails = await deliver()
    expect(mails.map(([name]) => name).sort()).toEqual(["丁一", "郑怀远"])
    expect(mails[0][1]).toMatch(both)
    expect(refusalOf(await tellAttachments(admin, { eventId, meetingId }, pass()))).toBe("attachments_told")
  })
})

it("a paper that is confidential or only for reading is neither downloaded nor named, and cannot become an attachment", async () => {
  const { admin, eventId, meetingId, pass, drop, send, open, groupText } = meeting
  const paper = {
    eventId,
    meetingId,
    title: "考察材料",
    secrecy: "internal",
    form: "screen",
    audience: ["MEETING"],
  } as const
  const materialId = await readablePaper(admin, { ...paper, audience: [...paper.audience] }, pass())
  const attached = await drop(pdf("议程.pdf"))
  await send()
  expect((await open(download, "丁一", materialId)).status).toBe(404)
  expect(await groupText()).not.toMatch(/考察材料|报告\.pdf/)
  expect(refusalOf(await replaceAttachment(admin, { eventId, materialId, file: pdf("a.pdf") }))).toBe(
    "no_such_material",
  )
  expect(refusalOf(await setReading(admin, { eventId, materialId: attached, readable: true, until: "" }, pass()))).toBe(
    "no_such_material",
  )
  await expect(db().material.update({ where: { id: materialId }, data: { downloadable: true } })).rejects.toThrow(
    "Material_download_is_open",
  )
})
