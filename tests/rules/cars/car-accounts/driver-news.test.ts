import { NextIntlClientProvider } from "next-intl"
import { createElement } from "react"
import { renderToStaticMarkup } from "react-dom/server"
import { expect, test } from "vitest"
import { TripLine } from "@/components/workflows/offline/driver/trip-cards"
import { inListOrder, knownOf, newsSince, withRead } from "@/lib/cars/car-accounts/rules/phone"
import carAccounts from "@/messages/zh-CN/cars/carAccounts.json"

const trip = (id: string, from: number, state = "PLANNED") => {
  const stops = [{ at: from + 40, place: "柳湾村委会", who: "晏秋菊", boards: true }]
  return { id, ticket: id, from, state, vehicleId: "2", stops }
}

/** The news after the phone has shown each of these lists, of which the driver has confirmed only the first. */
function newsAfter(...lists: ReturnType<typeof trip>[][]): string[] {
  const shown = lists.map(knownOf)
  const news = newsSince(shown.reduce(withRead), shown.at(-1), [], 0)
  return news.map(({ kind, was, from }) => `${kind} ${kind === "moved" ? `${was} ` : ""}${from}`)
}

test("a task that was read but not confirmed stays new, and its move or loss names the time that was read", () => {
  const [first, later] = [trip("a", 400), trip("a", 1900)]
  expect(newsAfter([], [first], [first])).toEqual(["added 400"])
  expect(newsAfter([], [first], [])).toEqual(["lost 400"])
  expect(newsAfter([], [first], [trip("b", 1900)])).toEqual(["lost 400", "added 1900"])
  expect(newsAfter([], [first], [later], [later])).toEqual(["moved 400 1900"])
  expect(newsAfter([first], [later], [first])).toEqual(["moved 1900 400"])
  expect(newsAfter([first], [later], [])).toEqual(["lost 1900"])
  expect(newsAfter([first], [first])).toEqual([])
})

test("void trips stand in the order of their times, each with the time of its first stop", () => {
  const trips = ["DONE", "DONE", "CANCELLED", "CANCELLED", "PLANNED"].map((state, at) => trip(`${at}`, at, state))
  expect.soft(inListOrder(trips).map(({ id }) => id)).toEqual(["4", "1", "0", "2", "3"])
  const line = createElement(TripLine, { trip: trip("a", 445, "CANCELLED"), phone: { zone: "UTC", now: new Date(0) } })
  const around = { locale: "zh-CN", timeZone: "UTC", messages: { carAccounts }, children: line }
  expect(renderToStaticMarkup(createElement(NextIntlClientProvider, around))).toContain("08:05 柳湾村委会")
})
