import { useTranslations } from "next-intl"
import type { SimilarLine } from "@/lib/deputies/suggestions/queries/similar"

/** Similar items. Each opens in a window of its own, so that what is being typed stays. */
export function SimilarLines({ lines }: { lines: readonly SimilarLine[] | null }) {
  const t = useTranslations("suggestions")
  if (!lines?.length) return <p className="m-0 text-ink-2 text-sm">{t(lines ? "similar.none" : "similar.hint")}</p>
  return (
    <ul className="m-0 flex list-none flex-col gap-2 p-0">
      {lines.map(({ id, title, notes }) => (
        <li key={id}>
          <a
            href={`/suggestions/items/${id}`}
            target="_blank"
            rel="noopener"
            className="inline-block min-h-6 font-medium text-blue"
          >
            {title}
          </a>
          {notes.map((note) => (
            <span key={note} className="block text-ink-2 text-sm">
              {note}
            </span>
          ))}
        </li>
      ))}
    </ul>
  )
}
