import { expect, test } from "vitest"
import { useBrowser } from "@/tests/support/browser"
import { rows, sample } from "../steps/database"
import { lookAt, pressButton } from "../steps/look"
import { signedIn } from "../steps/sign-in"

useBrowser()

test("the second of two clerks sees what the first changed, keeps what was typed, and chooses", async () => {
  const [{ id, name }] = await rows(
    `select id, name from "Person" where phone <> '' and post <> '' order by name limit 1`,
  )
  const stored = async () => (await rows(`select phone, post from "Person" where id = $1`, [id]))[0]
  const [one, two] = [
    await signedIn("admin", `/directory/people/${id}`),
    await signedIn("admin", `/directory/people/${id}`),
  ]
  const field = (page, key) => page.locator(`[role=dialog] [name=${key}]`)
  const question = two.getByRole("dialog", { name: `“${name}”刚刚被修改过` })
  const type = async (page, key, text) => {
    await pressButton(page, /^修改/)
    await field(page, key).fill(text)
  }
  const save = async (key, text) => {
    await one.reload()
    await type(one, key, text)
    await field(one, key).press("Enter")
    await field(one, key).waitFor({ state: "detached" })
  }

  await type(two, "post", "二级调研员")
  await save("phone", "13900007777")
  await field(two, "post").press("Enter")
  await question.getByText("13900007777").waitFor()
  await lookAt(two, "overwrite-question")
  await two.keyboard.press("Escape")
  await question.waitFor({ state: "detached" })
  expect(await field(two, "post").inputValue()).toBe("二级调研员")
  await field(two, "post").press("Enter")
  await question.getByRole("button", { name: "保留双方的修改" }).click()
  await field(two, "post").waitFor({ state: "detached" })
  expect(await stored()).toEqual({ phone: "13900007777", post: "二级调研员" })

  await two.getByText("13900007777").first().waitFor()
  await type(two, "post", "一级调研员")
  await save("post", "副主任")
  await save("phone", "13900008888")
  await field(two, "post").press("Enter")
  await question.getByRole("button", { name: "以我的内容为准" }).press("Enter")
  await field(two, "post").waitFor({ state: "detached" })
  expect(await stored()).toEqual({ phone: "13900008888", post: "一级调研员" })
})

test("a page that was reached by a link knows of what was changed before it", async () => {
  const [{ id, name }] = await rows(`select id, name from "Person" where phone <> '' order by name desc limit 1`)
  const two = await signedIn("admin", `/directory?q=${encodeURIComponent(name)}`)
  const one = await signedIn("admin", `/directory/people/${id}`)
  for (const [page, post] of [
    [one, "科长"],
    [two, "处长"],
  ]) {
    if (page === two) await two.locator(`a[href="/directory/people/${id}"]`).first().click()
    await page.getByRole("heading", { level: 1, name }).waitFor()
    await pressButton(page, /^修改/)
    const field = page.locator("[role=dialog] [name=post]")
    await field.fill(post)
    await field.press("Enter")
    await field.waitFor({ state: "detached" })
  }
  expect(await rows(`select post from "Person" where id = $1`, [id])).toEqual([{ post: "处长" }])
})

test("a form that reshapes its input asks too", async () => {
  const path = `/events/${await sample.eventId()}/tasks`
  const pages = [await signedIn("admin", path), await signedIn("zuzhi", path)]
  for (const page of pages) {
    await pressButton(page, /^修改/)
    await page.locator("[role=dialog] [name=title]").fill(`核对名单 ${pages.indexOf(page)}`)
  }
  const [one, two] = pages.map((page) => page.locator("[role=dialog] [name=title]"))
  await one.press("Enter")
  await one.waitFor({ state: "detached" })
  await two.press("Enter")
  await pressButton(pages[1], "以我的内容为准")
  await two.waitFor({ state: "detached" })
  expect(await rows(`select title from "Task" where title like '核对名单 _'`)).toEqual([{ title: "核对名单 1" }])
})
