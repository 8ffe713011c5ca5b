import { dayAfter } from "@/lib/kernel/when/days"

const HEADINGS = "Code,Parent,Date,Start,End,Session,Room,Speaker,Attendees"

/** The assembly's programme as its organiser would keep it in a spreadsheet. A workshop without attendees is open to all, unless people sign up for it. */
export function writeProgramme(firstDay: string, { withConflict }: { withConflict: boolean }): Buffer {
  const secondDay = dayAfter(firstDay, 1)
  const lines = [
    HEADINGS,
    `1,,${firstDay},09:30,11:00,Opening plenary,Main Hall,Judith Okonkwo,Everyone`,
    `2,1,${firstDay},11:30,12:30,North delegation meeting,Oak Room,,North delegation`,
    `3,1,${firstDay},11:30,12:30,South delegation meeting,Elm Room,,South delegation`,
    `4,1,${firstDay},11:30,12:30,East delegation meeting,Library,,East delegation`,
    `5,1,${firstDay},11:30,12:30,West delegation meeting,Studio,,West delegation`,
    `6,,${firstDay},14:00,15:30,Workshop A: Healthy soil,Oak Room,Elena Marković,`,
    `7,,${firstDay},14:00,15:30,Workshop B: Winning grants,Elm Room,James Whitaker,`,
    `8,,${firstDay},16:00,17:00,Workshop C: Keeping volunteers,Elm Room,Fatima Noor,`,
    `9,,${firstDay},19:00,22:00,Annual dinner,Garden Room,,Everyone`,
    `10,,${secondDay},09:30,12:00,Annual General Meeting,Main Hall,Judith Okonkwo,Everyone`,
  ]
  if (withConflict)
    lines.push(`11,,${firstDay},15:00,16:00,Finance committee,Oak Room,Anneke de Vries,Martin Hale; Ciarán Walsh`)
  return Buffer.from(lines.join("\n"))
}
