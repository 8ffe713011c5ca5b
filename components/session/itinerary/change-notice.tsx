import { momentLabel } from "@/lib/kernel/zoned"
import { changeParts, type MeetingStarts } from "@/lib/session/itineraries/rules/change-words"
import type { Change } from "@/lib/session/itineraries/schema"
import { ChangeLine } from "./change-line"
import type { OwnWords } from "./own-words"
import { PostForm } from "./post-form"

type Props = {
  words: OwnWords
  link: string
  version: number
  changes: readonly Change[]
  starts: MeetingStarts
  /** When the version was published. */
  publishedAt: Date | null
  zone: string
}

/** The changes since the delegate last acknowledged them (知道了). Stays until they do so again. */
export function ChangeNotice({ words, link, version, changes, starts, publishedAt, zone }: Props) {
  const { t, changes: changeWords, locale } = words
  return (
    <section aria-labelledby="changes" className="mx-3 mt-3 rounded-lg border border-seal bg-seal-soft px-4 py-[0.7em]">
      <PostForm link={link} name="acknowledge" fields={{ version }} className="no-print float-right ml-3">
        <button type="submit" className="min-h-9 rounded-md border border-seal bg-white px-3 text-[0.95em] text-seal">
          {t("acknowledge")}
        </button>
      </PostForm>
      <h2 id="changes" className="m-0 font-semibold text-[1em] text-seal">
        {t("changes", { count: changes.length })}
      </h2>
      {publishedAt ? (
        <p className="m-0 text-[0.85em] text-ink-2">
          {t("publishedAt", { number: version, time: momentLabel(publishedAt, zone, locale) })}
        </p>
      ) : null}
      <ul className="m-0 list-none p-0">
        {changes.map((change, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes while it is shown
          <li key={index} className="mt-1">
            <ChangeLine parts={changeParts(change, changeWords, zone, locale, starts)} />
          </li>
        ))}
      </ul>
    </section>
  )
}
