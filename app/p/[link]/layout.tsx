import type { Metadata } from "next"
import type { ReactNode } from "react"
import { Column } from "@/app/_link/column"
import { currentTextSize } from "@/app/_link/text-size"
import { ownWords } from "@/app/_link/words"

type Props = { children: ReactNode; params: Promise<{ link: string }> }

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const page = `/p/${(await params).link}`
  return {
    referrer: "same-origin",
    robots: { index: false, follow: false },
    manifest: `${page}/manifest.webmanifest`,
    icons: { icon: "/icon.svg", apple: "/own-page-192.png" },
  }
}

/** The pages below a delegate's own: seat, notice, data. The first page is written by route.ts. */
export default async function OwnLayout({ children, params }: Props) {
  const script = { home: `/p/${(await params).link}`, failed: (await ownWords()).t("postFailed") }
  return (
    <Column script={script} size={await currentTextSize()}>
      {children}
    </Column>
  )
}
