import { Fragment, type ReactNode } from "react"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { Scroller } from "@/components/ui/scroller"
import type { Cover } from "@/lib/core/contracts/coverage"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import type { CoveragePageData } from "@/lib/workflows/coverage/queries"
import type { CoverageView } from "@/lib/workflows/coverage/schema"

const LOOKS: Readonly<Record<Cover, readonly [mark: string, classes: string]>> = {
  has: ["✓", "text-pine"],
  waiting: ["▲", "bg-amber-soft font-medium text-amber"],
  hole: ["●", "bg-seal-soft font-medium text-seal"],
  none: ["—", "text-ink-2"],
}

/** Without words, the mark stands alone and `name` is read out. */
function Cell({ cover, words, name }: { cover: Cover; words: string; name: string }): ReactNode {
  const [mark, classes] = LOOKS[cover]
  const plain = cover === "has" && words !== ""
  return (
    <td
      className={classNames(
        "!text-center !px-2 text-[14px]",
        words.length < 8 && "whitespace-nowrap",
        !plain && classes,
      )}
    >
      {plain ? null : <span aria-hidden="true">{words ? `${mark} ` : mark}</span>}
      {words || <span className="sr-only">{name}</span>}
    </td>
  )
}

type Props = {
  pageData: CoveragePageData
  opened: string
  locale: Locale
  address: (view: Partial<CoverageView>) => string
}

/** One row for each group, and below it those of its people who lack something. An opened group shows everybody. */
export function CoverageTable({
  pageData: { event, columns, groups, chosen },
  opened,
  locale,
  address,
}: Props): ReactNode {
  const t = wordsFor(locale, "coverage")
  const link = "inline-block min-h-6 text-ink no-underline hover:underline"
  return (
    <Scroller label={t("table")}>
      <table className="sheet-table">
        <thead>
          <tr>
            <th scope="col">{t("who")}</th>
            {columns.map(({ key, label, page }) => (
              <th key={key} scope="col" className="!text-center !px-2">
                <Link href={`/events/${event.id}/${page}`} className={link}>
                  {label}
                </Link>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {groups.map(({ key, groupName, category, size, counts, people }) => (
            <Fragment key={key}>
              <tr>
                <td className="whitespace-nowrap">
                  <Link href={address({ group: key === opened ? "" : key })} scroll={false} className={link}>
                    <span aria-hidden="true">{key === opened ? "▾ " : "▸ "}</span>
                    {groupName || wordsFor(locale, "people")(`category.${category}`)}{" "}
                    <span className="text-[13px] text-ink-2">{size}</span>
                  </Link>
                </td>
                {counts.map((count, at) => {
                  const cover = (["hole", "waiting", "has"] as const).find((state) => count[state] > 0) ?? "none"
                  const words =
                    cover === "hole" || cover === "waiting" ? t(`count.${cover}`, { count: count[cover] }) : ""
                  return <Cell key={columns[at]?.key} cover={cover} words={words} name={t(`cover.${cover}`)} />
                })}
              </tr>
              {people.map(({ id, name, cells }) => (
                <tr key={id} className="bg-paper">
                  <td className="!pl-9 min-w-32">
                    <Link
                      href={`${address({ person: id })}#holes`}
                      className={classNames(link, id === chosen?.person.id && "font-semibold")}
                    >
                      {name}
                    </Link>
                  </td>
                  {cells.map(({ cover, text }, at) => (
                    <Cell key={columns[at]?.key} cover={cover} words={text} name={t(`cover.${cover}`)} />
                  ))}
                </tr>
              ))}
            </Fragment>
          ))}
        </tbody>
      </table>
    </Scroller>
  )
}
