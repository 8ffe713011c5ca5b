import type { Metadata } from "next"
import type { ReactNode } from "react"
import { Column } from "./column"
import { currentTextSize } from "./text-size"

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
  return (
    <Column link={(await params).link} size={await currentTextSize()}>
      {children}
    </Column>
  )
}
