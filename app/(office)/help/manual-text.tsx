import { getTranslations } from "next-intl/server"
import { createElement, Fragment, type ReactNode } from "react"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { areasOff } from "@/lib/core/office/queries/areas"
import { withoutAreas } from "@/lib/core/office/rules/manual"
import { MANUAL_LANGUAGE, type ManualPage, manualPageNamed } from "@/lib/kernel/manual"
import type { MarkdownBlock, TextRun } from "@/lib/kernel/markdown"
import { currentLocale } from "@/lib/platform/i18n"
import { hasManualPicture, readManual } from "@/lib/platform/manual-files"

/** The pieces never change their order, so they need no keys. */
const inOrder = <Piece,>(pieces: readonly Piece[], draw: (piece: Piece) => ReactNode): ReactNode =>
  createElement(Fragment, null, ...pieces.map(draw))

function drawRun({ text, href }: TextRun): ReactNode {
  const page = href ? manualPageNamed(href.replace(/\.md$/, "")) : undefined
  if (!page) return text
  return (
    <Link href={`/help/${page}`} className="text-blue underline">
      {text}
    </Link>
  )
}

function drawBlock(block: MarkdownBlock, page: ManualPage | undefined): ReactNode {
  switch (block.kind) {
    case "title":
      return <PageHead title={block.text} />
    case "heading":
      return <h2 className="mt-6 mb-2 font-semibold text-[18px]">{block.text}</h2>
    case "paragraph":
      return <p className="my-3">{inOrder(block.runs, drawRun)}</p>
    case "picture":
      return page && hasManualPicture(page) ? (
        <a href={`/help/${page}/picture`} className="my-3 block">
          {/* biome-ignore lint/performance/noImgElement: the optimiser would ask for it without the session */}
          <img
            src={`/help/${page}/picture`}
            alt={block.text}
            width={1440}
            height={900}
            className="h-auto w-full rounded-md border border-line"
          />
        </a>
      ) : null
    default: {
      const items = inOrder(block.items, (runs) => <li className="my-1.5">{inOrder(runs, drawRun)}</li>)
      if (block.kind === "steps") return <ol className="my-3 list-decimal pl-7">{items}</ol>
      return <ul className="my-3 list-disc pl-7">{items}</ul>
    }
  }
}

/** A page of the manual, or without `page` its list of contents. */
export async function ManualText({ page }: { page?: ManualPage }) {
  const [blocks, locale, t] = await Promise.all([readManual(page), currentLocale(), getTranslations("shell")])
  return (
    <div className="max-w-4xl">
      {page ? (
        <Link href="/help" className="no-print mb-2 inline-flex min-h-7 items-center text-[14px] text-blue">
          {t("manual.contents")}
        </Link>
      ) : null}
      {locale === MANUAL_LANGUAGE ? null : <p className="mb-3 text-[14px] text-ink-2">{t("manual.language")}</p>}
      <article lang={MANUAL_LANGUAGE} className="text-[16px] leading-7">
        {inOrder(withoutAreas(blocks, await areasOff(), page), (block) => drawBlock(block, page))}
      </article>
    </div>
  )
}
