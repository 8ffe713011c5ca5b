import type { Metadata } from "next"
import { headers } from "next/headers"
import { DigitsBox, digitsQuestion } from "@/app/_link/digits-box"
import { ownWords } from "@/app/_link/words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { auditWords } from "@/lib/core/audit/queries/words"
import { wordsFor } from "@/lib/platform/messages"
import { asksDigits, checkedHolder, isKnownPhone } from "@/lib/workflows/links/queries/check"
import { heldForDelegate } from "@/lib/workflows/privacy/queries/held"
import { requireDelegate } from "../who"

type Props = { params: Promise<{ link: string }> }

export async function generateMetadata(): Promise<Metadata> {
  return { title: wordsFor((await ownWords()).locale, "privacy")("own.title") }
}

/** What the office keeps of the delegate for this event, and who took files with it. */
export default async function OwnDataPage({ params }: Props) {
  const { link } = await params
  const delegate = await requireDelegate(link, "ownData")
  const { t, locale } = await ownWords()
  const privacy = wordsFor(locale, "privacy")
  const actions = auditWords(locale)
  const holder = (await asksDigits()) ? await checkedHolder({ participationId: delegate.participationId }) : null
  const unknown = holder && !isKnownPhone(holder, (await headers()).get("cookie")) ? holder : null
  const lines = unknown ? [] : await heldForDelegate(delegate, locale, ({ action }) => actions.action(action))
  const sections = [...new Set(lines.map(([section]) => section))]
  return (
    <>
      <p className="no-print m-0 px-4 pt-3">
        <a href={`/p/${link}`} className="inline-flex min-h-9 items-center text-blue">
          ← {t("back")}
        </a>
      </p>
      <div className="px-4">
        <h1 className="m-0 font-bold font-serif text-[1.3em] leading-snug">{privacy("own.title")}</h1>
        <p className="mt-1 text-ink-2">{privacy("own.lead")}</p>
      </div>
      {unknown ? (
        <PostForm link={link} name="own-data" fields={{}} className="px-4">
          <DigitsBox {...(await digitsQuestion(unknown, delegate.participationId))} locale={locale} />
        </PostForm>
      ) : null}
      {sections.map((section) => (
        <section key={section} className="border-line-2 border-t px-4 py-3">
          <h2 className="m-0 mb-1 font-semibold text-[1em]">{section}</h2>
          <ul className="m-0 list-none p-0">
            {lines
              .filter(([own]) => own === section)
              .map(([, item, value], index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: a fixed list, in which lines may repeat
                <li key={index} className="flex flex-wrap gap-x-3 py-0.5">
                  <span className="text-ink-2">{item}</span>
                  <span className="min-w-0 [overflow-wrap:anywhere]">{value}</span>
                </li>
              ))}
          </ul>
        </section>
      ))}
    </>
  )
}
