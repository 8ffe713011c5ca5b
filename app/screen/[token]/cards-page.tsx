import { htmlPage } from "@/app/_link/document"
import { optionsFor } from "@/components/ui/field-group"
import { Choice, Line, Send } from "@/components/ui/link-fields"
import { Callout } from "@/components/ui/panel"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { CARD_DAYS_AHEAD, CARD_PIXELS, cardLookInput } from "@/lib/integration/screens/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAndTime } from "@/lib/kernel/zoned"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { CARD_GROUNDS } from "@/lib/session/documents/schema"
import { listedCards } from "./cards"

const CARD = "rounded-lg border border-line bg-white px-4 py-3"
const LINK = "inline-flex min-h-9 items-center text-blue"

/** For whoever sets a room's name cards up: a sample in the size of the devices, and the address for each seat. */
export async function cardsPage(token: string, screen: { name: string; roomId: string }, search: URLSearchParams) {
  const [locale, { zone }] = await Promise.all([currentLocale(), officeSettingsOf()])
  const t = wordsFor(locale, "screens")
  const typed = Object.fromEntries(search)
  const read = cardLookInput.safeParse(typed)
  const look = read.data ?? cardLookInput.parse({})
  const { meeting, seats } = await listedCards(token, screen.roomId, look, locale)
  const sample = seats.find(({ name }) => name !== "")
  const wrong = read.error?.issues.map(({ path }) => path.join()).join()
  return htmlPage(
    { title: screen.name, wide: true },
    <div className="flex flex-col gap-4 px-4 py-4">
      <h1 className="m-0 font-bold text-[1.3em]">{screen.name}</h1>
      <p className="m-0">
        {meeting
          ? t("cards.shows", { title: meeting.title, time: dayAndTime(fromMinutes(meeting.from), zone, locale) })
          : t("cards.noMeeting", { days: CARD_DAYS_AHEAD })}{" "}
        {meeting && seats.length === 0 ? t("cards.noSeats") : null}
      </p>
      {wrong ? <Callout tone="seal" title={t("cards.wrong", { ...CARD_PIXELS, fields: wrong })} /> : null}
      <form className={CARD}>
        {look.meeting ? <input type="hidden" name="meeting" value={look.meeting} /> : null}
        <div className="grid grid-cols-2 gap-x-3 sm:grid-cols-5">
          {(["width", "height"] as const).map((name) => (
            <Line
              key={name}
              digits
              required
              name={name}
              label={t(`cards.${name}`)}
              value={typed[name] ?? String(look[name])}
              max={4}
            />
          ))}
          <Choice name="format" label={t("cards.format")} value={look.format}>
            {optionsFor(["png", "jpg"], (format) => format.toUpperCase())}
          </Choice>
          <Choice name="ground" label={t("cards.ground")} value={look.ground}>
            {optionsFor(CARD_GROUNDS, (context) => t(`cards.grounds.${context}`))}
          </Choice>
          <Choice name="post" label={t("cards.post")} value={look.post}>
            {optionsFor(["no", "yes"], (post) => t(`cards.posts.${post}`))}
          </Choice>
        </div>
        <Send>{t("cards.apply")}</Send>
      </form>
      {sample ? (
        // biome-ignore lint/performance/noImgElement: the very picture that a device gets
        <img src={sample.path} alt={sample.name} className="w-80 max-w-full border border-line" />
      ) : null}
      <p className="m-0 text-ink-2">
        {t("cards.how")}{" "}
        <a href={`/screen/${token}/seats.json?${read.success ? search : ""}`} className={`${LINK} underline`}>
          {t("cards.list")}
        </a>
      </p>
      {seats.length > 0 ? (
        <ul className={`${CARD} m-0 grid list-none grid-cols-1 gap-x-6 sm:grid-cols-3`}>
          {seats.map(({ seat, label, name, path }) => (
            <li key={seat} className="flex items-center gap-3">
              <a href={path} className={LINK}>
                {label}
              </a>
              {name}
            </li>
          ))}
        </ul>
      ) : null}
    </div>,
  )
}
