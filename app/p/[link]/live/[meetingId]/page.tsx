import { notFound } from "next/navigation"
import { NextIntlClientProvider } from "next-intl"
import { getMessages, getTranslations } from "next-intl/server"
import { LiveView } from "@/components/day/run-sheet/live-view"
import { liveNews } from "@/lib/day/run-sheet/queries/live"
import { pick } from "@/lib/kernel/pick"
import { requireDelegate } from "../../who"
export async function generateMetadata() {
  return { title: (await getTranslations("live"))("title") }
}

/** A running meeting on the phone of somebody who works at it. */
export default async function OwnLivePage({ params }: { params: Promise<{ link: string; meetingId: string }> }) {
  const { link, meetingId } = await params
  const delegate = await requireDelegate(link)
  const {
    sheet,
    marks = [],
    ...news
  } = (await liveNews(delegate, { eventId: delegate.eventId, meetingId })) ?? notFound()
  return (
    <NextIntlClientProvider messages={pick(await getMessages(), ["live", "meetingState", "shell"])}>
      <LiveView
        wide={false}
        address={`/p/${link}/live/${meetingId}/news`}
        first={{ ...news, marks, sheet: sheet ?? notFound() }}
        me={delegate.participationId}
        links={{ back: `/p/${link}/day`, incidents: `/p/${link}/day#incidents` }}
      />
    </NextIntlClientProvider>
  )
}
