import { LanguageForm } from "@/components/shell/language-switch"
import { LANGUAGES, LOCALES, type Locale } from "@/lib/kernel/locale"

const STYLE =
  "no-print ml-auto inline-flex min-h-9 min-w-9 shrink-0 items-center justify-center whitespace-nowrap text-blue text-sm underline"

/**
 * The language switch of pages that are reached by a link. Below a personal or standing link (`home`), the choice also holds for
 * the person's messages. It works without scripts.
 */
export function LanguageLinks({ locale, home = "" }: { locale: Locale; home?: string }) {
  if (!/^\/[ps]\//.test(home))
    return (
      <div className="no-print ml-auto">
        <LanguageForm locale={locale} />
      </div>
    )
  return LOCALES.filter((other) => other !== locale).map((other) => (
    <a key={other} href={`${home}/look?language=${other}`} lang={other} rel="nofollow" className={STYLE}>
      {LANGUAGES[other].name}
    </a>
  ))
}
