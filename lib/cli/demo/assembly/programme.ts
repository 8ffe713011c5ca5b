import { dayAfter } from "@/lib/kernel/when/days"

const HEADINGS = "Code,Parent,Date,Start,End,Session,Room,Track,Speakers,Chair,Attendees,Description"

/** The assembly's programme as its organiser would keep it in a spreadsheet. A workshop without attendees is open to all, unless people sign up for it. */
export function writeProgramme(firstDay: string, { withConflict }: { withConflict: boolean }): Buffer {
  const secondDay = dayAfter(firstDay, 1)
  const lines = [
    HEADINGS,
    `1,,${firstDay},09:30,11:00,Opening plenary,Main Hall,Plenary,,Judith Okonkwo,Everyone,The year in review and what lies ahead.`,
    `2,1,${firstDay},11:30,12:30,North delegation meeting,Oak Room,Members,,,North delegation,`,
    `3,1,${firstDay},11:30,12:30,South delegation meeting,Elm Room,Members,,,South delegation,`,
    `4,1,${firstDay},11:30,12:30,East delegation meeting,Library,Members,,,East delegation,`,
    `5,1,${firstDay},11:30,12:30,West delegation meeting,Studio,Members,,,West delegation,`,
    `6,,${firstDay},14:00,15:30,Workshop A: Healthy soil,Oak Room,Workshops,Elena Marković,,,Bring a jar of soil from your garden and learn to test it.`,
    `7,,${firstDay},14:00,15:30,Workshop B: Winning grants,Elm Room,Workshops,James Whitaker,,,What funders look for in a small garden’s application.`,
    `8,,${firstDay},16:00,17:00,Workshop C: Keeping volunteers,Elm Room,Workshops,Fatima Noor,,,How three gardens kept their helpers through the winter.`,
    `9,,${firstDay},19:00,22:00,Annual dinner,Garden Room,,,,Everyone,`,
    `10,,${secondDay},09:30,12:00,Annual General Meeting,Main Hall,Plenary,,Judith Okonkwo,Everyone,The accounts and the election of trustees.`,
  ]
  if (withConflict)
    lines.push(
      `11,,${firstDay},15:00,16:00,Finance committee,Oak Room,Members,,Anneke de Vries,Martin Hale; Ciarán Walsh,`,
    )
  return Buffer.from(lines.join("\n"))
}
