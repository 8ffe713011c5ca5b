import { getTranslations } from "next-intl/server"
import { createElement, Fragment, type ReactNode } from "react"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { areasOff } from "@/lib/core/office/queries/areas"
import { withoutAreas } from "@/lib/core/office/rules/manual"
import { englishPageFor, MANUAL_LANGUAGE, manualPageNamed } from "@/lib/kernel/manual"
import type { MarkdownBlock, TextRun } from "@/lib/kernel/markdown"
import { isInChina } from "@/lib/kernel/office-profile"
import { currentLocale } from "@/lib/platform/i18n"
import { readEnglishHelp, readManual } from "@/lib/platform/manual-files"

/** The pieces never change their order, so they need no keys. */
const inOrder = <Piece,>(pieces: readonly Piece[], draw: (piece: Piece) => ReactNode): ReactNode =>
  createElement(Fragment, null, ...pieces.map(draw))

function drawRun({ text, href }: TextRun, query: string): ReactNode {
  const name = href?.replace(/\.md$/, "") ?? ""
  const page = manualPageNamed(name) ?? englishPageFor(name)
  if (!page) return text
  return (
    <Link href={`/help/${page}${query}`} className="text-blue underline">
      {text}
    </Link>
  )
}

function drawBlock(block: MarkdownBlock, picture: string, query: string): ReactNode {
  switch (block.kind) {
    case "title":
      return <PageHead title={block.text} />
    case "heading":
      return <h2 className="mt-6 mb-2 font-semibold text-[18px]">{block.text}</h2>
    case "paragraph":
      return <p className="my-3">{inOrder(block.runs, (run) => drawRun(run, query))}</p>
    case "picture":
      return (
        <a href={picture} className="my-3 block">
          {/* biome-ignore lint/performance/noImgElement: the optimiser would ask for it without the session */}
          <img
            src={picture}
            alt={block.text}
            width={1440}
            height={900}
            className="h-auto w-full rounded-md border border-line"
          />
        </a>
      )
    default: {
      const items = inOrder(block.items, (runs) => (
        <li className="my-1.5">{inOrder(runs, (run) => drawRun(run, query))}</li>
      ))
      if (block.kind === "steps") return <ol className="my-3 list-decimal pl-7">{items}</ol>
      return <ul className="my-3 list-disc pl-7">{items}</ul>
    }
  }
}

const FULL_MANUAL_QUERY = `?lang=${MANUAL_LANGUAGE}`

/** A page of help in the reader's language, or else the list of contents. With `lang`, any reader can ask for the full manual. */
export async function ManualText({ name = "", lang }: { name?: string; lang?: string }) {
  const [locale, t] = await Promise.all([currentLocale(), getTranslations("shell")])
  const page = manualPageNamed(name)
  const englishPage = englishPageFor(name)
  const isEnglishOnly = englishPage !== undefined && !page
  const inEnglish = isEnglishOnly || (locale !== MANUAL_LANGUAGE && lang !== MANUAL_LANGUAGE)
  const query = inEnglish || locale === MANUAL_LANGUAGE ? "" : FULL_MANUAL_QUERY
  const picture = inEnglish ? `/help/${englishPage}/picture?lang=en` : `/help/${page}/picture`
  const blocks = inEnglish
    ? await readEnglishHelp(englishPage)
    : withoutAreas(await readManual(page), await areasOff(), page)
  return (
    <div className="max-w-4xl">
      {(inEnglish ? englishPage : page) ? (
        <Link href={`/help${query}`} className="no-print mb-2 inline-flex min-h-7 items-center text-[14px] text-blue">
          {t("manual.contents")}
        </Link>
      ) : null}
      {query ? <p className="mb-3 text-[14px] text-ink-2">{t("manual.language")}</p> : null}
      <article lang={inEnglish ? "en" : MANUAL_LANGUAGE} className="text-[16px] leading-7">
        {inOrder(blocks, (block) => drawBlock(block, picture, query))}
      </article>
      {inEnglish && isInChina() ? (
        <Link
          href={`/help${page ? `/${page}` : ""}${FULL_MANUAL_QUERY}`}
          className="no-print mt-4 inline-flex min-h-7 items-center text-blue underline"
        >
          {t("manual.full")}
        </Link>
      ) : null}
    </div>
  )
}
