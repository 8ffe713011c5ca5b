import { expect, it } from "vitest"
import { findPersons } from "@/lib/core/directory/queries/people"
import type { UserActor } from "@/lib/kernel/actor"
import { findPeople } from "@/lib/schedule/bookings/queries/people"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "../people/office"
import { bodyWith } from "./office"

freshDatabase()

let accounts = 0
async function keeperOf(...names: string[]): Promise<UserActor> {
  const actor = await makeUser(`organiser ${++accounts}`, "ORGANISER")
  const lines = names.map((name, at) => `${name},财政局,138000${accounts}000${at}`)
  await bodyWith(actor, `委员会${accounts}`, ["姓名,单位,手机", ...lines].join("\n"))
  return actor
}

const shown = (found: readonly { name: string; near?: boolean }[]): string[] =>
  found.map(({ name, near }) => (near ? `near ${name}` : name))

it("offers near names after those that are found, unless somebody has the whole name", async () => {
  const actor = await keeperOf("李秀兰", "李秀英", "李兰芳", "王伟")
  const find = async (query: string, most = 5): Promise<string[]> => shown(await findPersons(actor, query, most))
  expect(await find("季秀兰")).toEqual(["near 李秀兰"])
  expect(await find("王小伟")).toEqual(["near 王伟"])
  expect(await find("李兰")).toEqual(["李兰芳", "near 李秀兰"])
  expect(await find("李兰", 1)).toEqual(["李兰芳"])
  expect(await find("李秀兰")).toEqual(["李秀兰"])
  for (const query of ["王薇", "李%%", "___", "李秀\\\\"]) expect(await find(query), query).toEqual([])
})

it("neither offers a hidden person as near, nor betrays one by leaving out the near names", async () => {
  const [actor, other] = [await keeperOf("欧阳志远"), await keeperOf("欧阳志方")]
  for (const find of [findPersons, findPeople]) {
    expect(shown(await find(actor, "欧阳志元", 5))).toEqual(["near 欧阳志远"])
    expect(shown(await find(actor, "欧阳志方", 5))).toEqual(["near 欧阳志远"])
    expect(shown(await find(other, "欧阳志方", 5))).toEqual(["欧阳志方"])
  }
})

it("finds the people of a booking by initials, but not by phone number", async () => {
  const actor = await keeperOf("闻人远")
  const phone = `138000${accounts}0000`
  expect(shown(await findPeople(actor, "wry", 5))).toEqual(["闻人远"])
  expect(shown(await findPersons(actor, phone, 5))).toEqual(["闻人远"])
  expect(await findPeople(actor, phone, 5)).toEqual([])
})
