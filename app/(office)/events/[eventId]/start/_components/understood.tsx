import { getTranslations } from "next-intl/server"
import { Link } from "@/components/ui/link"
import type { Guide } from "@/lib/workflows/start/queries/guide"

/** What the event holds of people, meetings and rooms, each with the way to it; or which list is still missing. */
export async function Understood({ guide }: { guide: Guide }) {
  const [t, people] = await Promise.all([getTranslations("start"), getTranslations("people")])
  const base = `/events/${guide.event.id}`
  const timed = guide.meetings.filter((meeting) => meeting.timed)
  const lines = [
    {
      kind: "people",
      href: `${base}/people`,
      text: guide.people.map(({ category, count }) => `${people(`many.${category}`)} ${count}`).join(" · "),
    },
    {
      kind: "schedule",
      href: `${base}/schedule`,
      text:
        timed.length > 0
          ? t("understood.meetings", { count: timed.length, roomless: timed.filter(({ hasRoom }) => !hasRoom).length })
          : "",
    },
    { kind: "rooms", href: "/venues", text: guide.rooms.all > 0 ? t("understood.rooms", guide.rooms) : "" },
  ] as const
  return (
    <ul className="m-0 flex list-none flex-col gap-1 p-0">
      {lines.map(({ kind, href, text }) => (
        <li key={kind}>
          <Link href={href} className="mr-3 text-blue underline">
            {t(`kinds.${kind}`)}
          </Link>
          {text || <span className="text-amber">{t("understood.missing")}</span>}
        </li>
      ))}
    </ul>
  )
}
