import { useTranslations } from "next-intl"
import { Callout } from "@/components/ui/panel"
import type { RoundSummary } from "@/lib/core/notices/queries/deliveries"
import { OverLimitNotes } from "./over-limit"

/** By which channels a round goes, what its SMS cost, and some of its messages word for word. */
export function RoundWords({ summary: { channels, overLimit, sms, examples } }: { summary: RoundSummary }) {
  const t = useTranslations("channels")
  return (
    <div className="flex flex-col gap-2">
      <p className="m-0">{channels.map(({ channel, count }) => `${t(`kinds.${channel}`)} ${count}`).join(" · ")}</p>
      <OverLimitNotes limits={overLimit} />
      {sms.segments > 0 || Number(sms.most) > 0 ? <Callout title={t("cost", sms)} /> : null}
      {examples.map(({ channel, name, text }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a fixed list, in which namesakes get the same words
        <p key={at} className="m-0 whitespace-pre-line break-all rounded-md bg-paper-2 px-3 py-2 text-[14px]">
          <b className="block">
            {t(`kinds.${channel}`)} {name}
          </b>
          {text || t("reasons.field_missing")}
        </p>
      ))}
    </div>
  )
}
