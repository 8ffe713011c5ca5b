import { ItemBadge, LAMP_INK } from "@/components/follow-up/state-badge"
import { Timeline } from "@/components/follow-up/timeline"
import { FactList } from "@/components/ui/fact-list"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import { countStepText } from "@/lib/core/office/rules/count-words"
import { itemPage } from "@/lib/follow-up/follow-up/queries/item-page"
import { partyIn } from "@/lib/follow-up/follow-up/queries/own"
import { dayText, factsOf, lampText, numberText } from "@/lib/follow-up/follow-up/rules/words"
import { isStillOpen, type ShownStep } from "@/lib/follow-up/follow-up/schema/item"
import type { Refusal } from "@/lib/kernel/outcome"
import { messageOfData } from "@/lib/kernel/sentence"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { htmlPage } from "../document"
import { ownWords } from "../words"
import { CorrectForm, MoveForm } from "./forms"
import { CARD, type ItemsReader, WAY } from "./list-page"

type Answer = {
  readonly isSaved?: boolean
  readonly refused?: { refusal: Refusal; typed: Readonly<Record<string, string>>; hadFiles: boolean }
}

const ALERT = "m-0 rounded-lg border border-seal bg-seal-soft px-4 py-[0.6em]"

/** One item with its history, and the forms that the holder may send. Another's item reads as not found. */
export async function ownItemPage(
  { holder, home }: ItemsReader,
  itemId: string,
  { isSaved, refused }: Answer,
): Promise<Response> {
  const { locale, refusals } = await ownWords()
  const t = wordsFor(locale, "followUp")
  const address = `${home}/follow-up`
  const back = (
    <a href={address} className={WAY}>
      ← {t("own.title")}
    </a>
  )
  const page = await itemPage(await partyIn(holder, itemId), itemId, clock.now())
  if (!page)
    return htmlPage(
      { title: t("own.title"), status: 404 },
      <div className="flex flex-col gap-3 px-4 py-4">
        {back}
        <h1 className="m-0 font-bold text-[1.3em]">{t("own.gone")}</h1>
      </div>,
    )
  const { item, today, ownDays } = page
  const words = { t, locale, today }
  const typed = refused?.typed ?? {}
  const context = { item, words, address, typed }
  const moves = page.moves.filter((kind) => kind !== "extend" || item.askedDue !== null)
  const values = Object.fromEntries(
    Object.entries(refused?.refusal ?? {}).map(([name, value]) => [name, String(value)]),
  )
  const hasForm = moves.some((kind) => kind === typed.kind) || page.correctable.includes(typed.stepId ?? "")
  const office = wordsFor(locale, "office")
  const belowStep = (step: ShownStep) => (
    <>
      {step.counting ? (
        <details className="text-[0.9em]">
          <summary className="inline-flex min-h-9 items-center text-blue">{office("count.how")}</summary>
          {countPeriod(step.counting.from, step.counting.period, ownDays)
            .steps.map((counted) => countStepText(office, counted, locale))
            .map((text) => (
              <p key={text} className="m-0 text-ink-2">
                {text}
              </p>
            ))}
        </details>
      ) : null}
      {page.correctable.includes(step.id) ? (
        <CorrectForm step={step} isRemovable={page.removable.includes(step.id)} context={context} />
      ) : null}
    </>
  )
  return htmlPage(
    { title: item.title },
    <div className="flex flex-col gap-3 px-4 py-4">
      {back}
      <h1 className="m-0 break-words font-bold text-[1.3em]">{item.title}</h1>
      {refused ? (
        <p role="alert" className={ALERT}>
          {messageOfData(refusals, refused.refusal.code, values)} {refused.hadFiles ? t("own.filesAgain") : ""}
          {hasForm ? null : (
            <span className="block whitespace-pre-line">{[typed.text, typed.reply].filter(Boolean).join("\n")}</span>
          )}
        </p>
      ) : null}
      {isSaved ? (
        <p role="status" className="m-0 rounded-lg border border-pine bg-pine-soft px-4 py-[0.6em]">
          {t("saved")}
        </p>
      ) : null}
      <div className={CARD}>
        <p className="mt-0 mb-2">
          <ItemBadge line={item} t={t} />{" "}
          {item.lamp ? <span className={LAMP_INK[item.lamp.colour]}>{lampText(item.lamp, t)}</span> : null}
        </p>
        <FactList rows={[[t("fields.number"), numberText(item, t)], ...factsOf(item, words)]} />
        <a href={`${address}?paper=notice&id=${item.id}`} className={WAY}>
          {t("paper.notice")}
        </a>
      </div>
      {item.state === "done" ? (
        <p className="m-0 text-ink-2">{t("next.done", { supervisor: item.supervisor })}</p>
      ) : null}
      {item.askedDue ? (
        <p className="m-0 text-ink-2">{t("next.asked", { day: dayText(item.askedDue, words) })}</p>
      ) : null}
      {item.linkPath && isStillOpen(item.state) && holder.personId === null ? (
        <a href={`${home}/${item.linkPath}`} className={`${CARD} font-semibold text-blue`}>
          {t("toAnswer")}
        </a>
      ) : null}
      {item.linkPath && isStillOpen(item.state) && holder.personId !== null ? (
        <p className="m-0 text-ink-2">{t("own.byUnitLink")}</p>
      ) : null}
      {moves.map((kind) => (
        <MoveForm key={kind} kind={kind} context={context} />
      ))}
      <div className={CARD}>
        <Timeline steps={item.steps} words={words} papers={address} more={belowStep} />
      </div>
    </div>,
  )
}
