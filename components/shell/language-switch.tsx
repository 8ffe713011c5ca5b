import { useLocale, useTranslations } from "next-intl"
import { LANGUAGES, LOCALES } from "@/lib/kernel/locale"

/** Links to the other languages. A plain form that works without scripts and returns to the same page. */
export function LanguageSwitch() {
  const locale = useLocale()
  const t = useTranslations("shell")
  return <LanguageForm locale={locale} label={t("language")} />
}

/** The same for pages that are written as plain HTML. */
export function LanguageForm({ locale, label }: { locale: string; label?: string }) {
  return (
    <form action="/api/language" method="post" className="flex gap-1">
      {LOCALES.filter((other) => other !== locale).map((other) => (
        <button
          key={other}
          type="submit"
          name="locale"
          value={other}
          lang={other}
          aria-label={label && `${label}: ${LANGUAGES[other].name}`}
          className="min-h-7 border-0 bg-transparent whitespace-nowrap px-1 text-[14px] text-ink-2 underline"
        >
          {LANGUAGES[other].name}
        </button>
      ))}
    </form>
  )
}
