import { countryHabits } from "@/lib/kernel/country-habits"
import { officeProfile } from "@/lib/kernel/office-profile"
import "./globals.css"
import type { Metadata, Viewport } from "next"
import { NextIntlClientProvider } from "next-intl"
import { getLocale, getMessages, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { EarlyPresses } from "@/components/ui/early-presses"
import { FormGuard } from "@/components/ui/form-guard"
import { KeptTyping } from "@/components/ui/upgrade/kept-typing"
import { buildId } from "@/lib/platform/build-id"

export async function generateMetadata(): Promise<Metadata> {
  const t = await getTranslations("shell")
  return { title: { default: t("product"), template: `%s · ${t("product")}` }, robots: { index: false, follow: false } }
}

export const viewport: Viewport = { width: "device-width", initialScale: 1, themeColor: "#fbfaf7" }

export default async function RootLayout({ children }: { children: ReactNode }) {
  const [locale, { shell }] = await Promise.all([getLocale(), getMessages()])
  // Only the frame's own words go to every browser; the office's layouts add the rest, the delegates' page needs none.
  return (
    <html lang={locale} data-office={JSON.stringify(officeProfile())} data-habits={JSON.stringify(countryHabits())}>
      <body>
        <FormGuard />
        <EarlyPresses />
        <NextIntlClientProvider messages={{ shell }}>
          {children}
          <KeptTyping build={buildId()} />
        </NextIntlClientProvider>
      </body>
    </html>
  )
}
