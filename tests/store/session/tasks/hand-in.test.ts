// @module-tag long
import { expect, test } from "vitest"
import { GET, POST } from "@/app/p/[link]/tasks/route"
import { db } from "@/lib/platform/db"
import { TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"
import { finishTask } from "@/lib/session/tasks/store/work"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { markedPdf, markedPhoto } from "@/tests/support/marked-files"
import { plenaryWithStaff } from "./stage"

freshDatabase()
const MB = 2 ** 20
const photo = (size = 100) => new File([Buffer.alloc(size, "\xff\xd8\xff", "latin1")], "会标.jpg")

/** Posts as a browser without scripts does. Returns where it is led, or else the status. */
async function post(link: string, body: BodyInit): Promise<string | number> {
  const request = new Request(`http://localhost/p/${link}/tasks`, { method: "POST", body })
  const answer = await POST(request, { params: Promise.resolve({ link }) })
  return answer.headers.get("location")?.replace(`/p/${link}/tasks?`, "") ?? answer.status
}

function handIn(link: string, taskId: string, file: File, result = "") {
  const body = new FormData()
  for (const [name, value] of Object.entries({ taskId, result, file })) body.set(name, value)
  return post(link, body)
}

const stored = (id: string) =>
  db().task.findUniqueOrThrow({ where: { id }, select: { status: true, files: { select: { name: true } } } })

test("a photograph finishes a task from the personal link, and is kept as it was sent", async () => {
  const { owner, addTask } = await plenaryWithStaff()
  const taskId = await addTask("检查会标", { proof: "photo" })
  expect(await handIn(owner.link, taskId, photo())).toBe("said=taskFinished")
  expect(await stored(taskId)).toEqual({ status: "DONE", files: [{ name: "会标.jpg" }] })
  const { bytes } = await db().taskFile.findFirstOrThrow({ where: { taskId } })
  expect(bytes).toEqual(await photo().bytes())
})

test("words need no file", async () => {
  const { owner, addTask } = await plenaryWithStaff()
  const taskId = await addTask("订车", { proof: "words" })
  expect(await handIn(owner.link, taskId, new File([], ""), "已订")).toBe("said=taskFinished")
  expect(await stored(taskId)).toEqual({ status: "DONE", files: [] })
})

test.each([
  ["no file", () => new File([], ""), "refused=result_needs_photo"],
  [
    "a page that calls itself a picture",
    () => new File(["<html>"], "a.png", { type: "image/png" }),
    "refused=result_needs_photo",
  ],
  ["a byte too many", () => photo(TASK_FILE_LIMITS.limitMb * MB + 1), "refused=upload_too_big"],
  ["a photograph that is marked as secret", markedPhoto, "refused=file_marked_secret"],
  ["a paper that is marked as secret", markedPdf, "refused=file_marked_secret"],
])("%s leaves the task open", async (_, file, answer) => {
  const { owner, addTask } = await plenaryWithStaff()
  const taskId = await addTask("检查会标", { proof: "photo" })
  expect(await handIn(owner.link, taskId, file())).toBe(answer)
  expect(await stored(taskId)).toEqual({ status: "OPEN", files: [] })
})

test("the page says in words why a marked file was refused", async () => {
  const { owner, addTask } = await plenaryWithStaff()
  const body = new FormData()
  const fields = { taskId: await addTask("订车"), result: "已订", file: markedPdf() }
  for (const [name, value] of Object.entries(fields)) body.set(name, value)
  const context = { params: Promise.resolve({ link: owner.link }) }
  const address = `http://localhost/p/${owner.link}/tasks`
  const scripted = await POST(
    new Request(address, { method: "POST", body, headers: { accept: "application/json" } }),
    context,
  )
  expect((await scripted.json()).refused).toContain("文件未保存")
  expect(await (await GET(new Request(`${address}?refused=file_marked_secret`), context)).text()).toContain(
    "文件标有密级",
  )
})

test("somebody else's task is not found, and a body that is no form is bad input", { tags: "ci" }, async () => {
  const { owner, addTask, addStaff } = await plenaryWithStaff()
  const taskId = await addTask("检查会标", { proof: "photo" })
  for (const { link } of [await addStaff("郭勇"), (await plenaryWithStaff()).owner])
    expect(await handIn(link, taskId, markedPhoto())).toBe("refused=no_such_task")
  expect(await post(owner.link, "no form")).toBe("refused=bad_input")
  expect(await stored(taskId)).toEqual({ status: "OPEN", files: [] })
})

test("a link stores only so much, also with two posts at once; colleagues and the office go on", async () => {
  const { eventId, actor, owner, addTask, addStaff } = await plenaryWithStaff()
  const helper = await addStaff("郭勇")
  const newTask = () => addTask("检查会标", { proof: "photo", helperIds: [helper.id] })
  const earlier = await newTask()
  expect(await handIn(owner.link, earlier, photo())).toBe("said=taskFinished")
  const nearlyAll = TASK_FILE_LIMITS.linkMb * MB - 100
  await db()
    .$executeRaw`UPDATE "TaskFile" SET bytes = repeat('x', ${nearlyAll}::int)::bytea WHERE "taskId" = ${earlier}`
  const both = [await newTask(), await newTask()]
  expect((await Promise.all(both.map((taskId) => handIn(owner.link, taskId, photo())))).sort()).toEqual([
    "refused=link_files_full",
    "said=taskFinished",
  ])
  expect(await handIn(helper.link, await newTask(), photo())).toBe("said=taskFinished")
  accepted(await finishTask(actor, { eventId, taskId: await newTask(), result: "", file: photo() }, new Date()))
})
