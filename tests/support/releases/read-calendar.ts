import ICAL from "ical.js"
import { get } from "./visitor"

/** The entries of a calendar that take place, each as its start in UTC and its title. */
export async function readCalendar(address: string): Promise<string[]> {
  return new ICAL.Component(ICAL.parse(await (await get(address)).text()))
    .getAllSubcomponents("vevent")
    .filter((entry) => entry.getFirstPropertyValue("status") !== "CANCELLED")
    .map((entry) => new ICAL.Event(entry))
    .map(({ startDate, summary }) => `${startDate.toJSDate().toISOString().slice(5, 16)} ${summary}`)
    .sort()
}
