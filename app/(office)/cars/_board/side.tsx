import type { ReactNode } from "react"
import { classNames } from "@/components/ui/class-names"

const FRAMES = { plain: "border border-line", seal: "border-2 border-seal", pine: "border-2 border-pine" } as const

type Props = { title: string; badge?: ReactNode; tone?: keyof typeof FRAMES; children: ReactNode }

/** A panel beside the board. */
export const SidePanel = ({ title, badge, tone = "plain", children }: Props) => (
  <section aria-label={title} className={classNames("rounded-lg bg-white", FRAMES[tone])}>
    <header className="flex items-start gap-2 border-line-2 border-b px-4 py-2.5">
      <h2 className="m-0 min-w-0 flex-1 break-words font-semibold text-base">{title}</h2>
      {badge}
    </header>
    <div className="flex flex-col gap-2.5 px-4 py-3 text-sm">{children}</div>
  </section>
)

export const PLAIN_LIST = "m-0 flex list-none flex-col gap-1 p-0"
