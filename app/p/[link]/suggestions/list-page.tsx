import { linkPage } from "@/app/_link/frame"
import { CARD, Section } from "@/app/_link/parts"
import { CONTROL, MAIN_BUTTON, PLAIN_BUTTON } from "@/components/ui/link-fields"
import { repliesToItems } from "@/lib/deputies/replies/queries/own"
import { stateOf } from "@/lib/deputies/replies/rules/state"
import { ownOverview } from "@/lib/deputies/suggestions/queries/own"
import { ownSteps } from "@/lib/deputies/suggestions/rules/own-steps"
import { fallsShort, takesMotions } from "@/lib/deputies/suggestions/rules/signers"
import { countWords, type Words } from "@/lib/deputies/suggestions/rules/words"
import { deskView } from "@/lib/deputies/suggestions/schema/inputs"
import type { Intake } from "@/lib/deputies/suggestions/schema/intake"
import type { Item, ItemKind } from "@/lib/deputies/suggestions/schema/item"
import { dayAndTime } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { doneWords, ItemCard, pageWords } from "./parts"
import type { SuggestionsReader } from "./reader"

type IntakeProps = { intake: Intake; home: string; zone: string; now: Date; words: Words }

function OpenIntake({ intake, home, zone, now, words: { t, locale } }: IntakeProps) {
  const { id, title, motionDeadline, closesAt } = intake
  const withMotions = takesMotions(intake, now)
  const time = (at: Date) => ({ time: dayAndTime(at, zone, locale) })
  const address = (kind: ItemKind): string => `${home}/suggestions/${newId()}?write=${kind}&intake=${id}`
  return (
    <section className={CARD}>
      <h2 className="m-0 font-semibold text-[1em]">{title}</h2>
      {motionDeadline ? (
        <p className="m-0 text-ink-2">{t(withMotions ? "own.deadline" : "own.deadlinePassed", time(motionDeadline))}</p>
      ) : null}
      {closesAt ? <p className="m-0 text-ink-2">{t("own.closesAt", time(closesAt))}</p> : null}
      <div className="mt-2 flex gap-2">
        <a href={address("suggestion")} className={MAIN_BUTTON}>
          {t("own.write.suggestion")}
        </a>
        {withMotions ? (
          <a href={address("motion")} className={PLAIN_BUTTON}>
            {t("own.write.motion")}
          </a>
        ) : null}
      </div>
    </section>
  )
}

/** Where a deputy begins: what can be written, what waits for their signature, their own items, and those open to all. */
export async function listPage({ author, home }: SuggestionsReader, search: URLSearchParams): Promise<Response> {
  const now = clock.now()
  const words = await pageWords()
  const { t } = words
  const { q, page } = deskView.parse(Object.fromEntries(search))
  const { own, open, hasMore, counts, intakes, zone } = await ownOverview(author, { q, page }, now)
  const toSign = own.filter((item) => ownSteps(item, author.personId, now).includes("sign"))
  const isOnlyInvited = ({ signers }: Item): boolean =>
    signers.some(
      ({ personId, position, answer }) => personId === author.personId && position > 0 && answer === "invited",
    )
  const others = own.filter((item) => !isOnlyInvited(item))
  const handlings = await repliesToItems(others.map(({ id }) => id))
  const replyWords = wordsFor(words.locale, "replies")
  const card = (item: Item) => {
    const count = counts.get(item.id)
    const states = new Set(handlings.get(item.id)?.map((part) => replyWords(`states.${stateOf(part)}`)))
    return (
      <ItemCard key={item.id} item={item} home={home} words={words} state={[...states].join(" · ")}>
        {count ? (
          <span className={fallsShort(count) ? "block text-amber" : "block"}>{countWords(count, words)}</span>
        ) : null}
        {item.state === "sentBack" ? <span className="block text-amber">{item.reason}</span> : null}
      </ItemCard>
    )
  }
  const address = `${home}/suggestions`
  return linkPage(
    { home, title: t("title"), done: doneWords(search.get("said"), words) },
    <>
      {toSign.length > 0 ? <Section title={t("own.toSign")}>{toSign.map(card)}</Section> : null}
      {intakes.map((intake) => (
        <OpenIntake key={intake.id} intake={intake} home={home} zone={zone} now={now} words={words} />
      ))}
      {intakes.length === 0 ? <p className="m-0">{t("own.noIntake")}</p> : null}
      <Section title={t("own.own")}>
        {handlings.size > 0 ? (
          <a href={`${home}/replies`} className={PLAIN_BUTTON}>
            {replyWords("link.replies")}
          </a>
        ) : null}
        {others.length > 0 ? others.map(card) : <p className="m-0 text-ink-2">{t("own.none")}</p>}
      </Section>
      {open.length > 0 || q !== "" ? (
        <Section title={t("own.opened")}>
          <form id="open" action={`${address}#open`} className="flex gap-2">
            <input
              type="search"
              name="q"
              defaultValue={q}
              maxLength={60}
              aria-label={t("own.search")}
              className={CONTROL}
            />
            <button type="submit" className={`${PLAIN_BUTTON} flex-1 whitespace-nowrap`}>
              {t("own.find")}
            </button>
          </form>
          {open.map((item) => (
            <ItemCard key={item.id} item={item} home={home} words={words} />
          ))}
          {open.length === 0 ? <p className="m-0 text-ink-2">{t("own.noneOpened")}</p> : null}
          {hasMore ? (
            <a href={`${address}?${new URLSearchParams({ q, page: String(page + 1) })}#open`} className={PLAIN_BUTTON}>
              {t("own.more")}
            </a>
          ) : null}
        </Section>
      ) : null}
    </>,
  )
}
