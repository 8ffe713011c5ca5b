import { crashPage, gonePage, htmlPage } from "@/app/p/[link]/document"
import { FactList } from "@/components/ui/fact-list"
import { Callout } from "@/components/ui/panel"
import { statementsOfMonth } from "@/lib/cars/car-accounts/queries/allowances"
import { allowanceOfLink } from "@/lib/cars/car-accounts/queries/links"
import { monthInput, payerKey } from "@/lib/cars/car-accounts/schema/money"
import { statementLines } from "@/lib/cars/car-accounts/templates/accounts"
import { monthText, warningText } from "@/lib/cars/car-accounts/templates/words"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { yuanText } from "@/lib/kernel/money"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"

const LINK = "mr-6 inline-flex min-h-9 items-center text-blue"
const CARD = "rounded-lg border border-line bg-white px-4 py-3"

async function allowancePage(token: string, asked: string | undefined): Promise<Response> {
  const link = await standingLinkByToken(token)
  const own = link && (await allowanceOfLink(link, clock.now(), asked))
  if (!own) return gonePage()
  const { allowance, today } = own
  const locale = await currentLocale()
  const t = wordsFor(locale, "carAccounts")
  const yuan = (fen: number): string => yuanText(fen, locale, { withFen: true })
  const month = asked ?? today.slice(0, 7)
  const { statements, trips } = await statementsOfMonth(month, payerKey(allowance.payer))
  const lines = statements.flatMap((statement) => statementLines(statement, trips, { t, locale }))
  const months = Array.from({ length: 12 }, (_, at) => `${month.slice(0, 4)}-${String(at + 1).padStart(2, "0")}`)
  const figures = (["granted", "used", "balance", "forecast", "saved"] as const).flatMap((column) => {
    const fen = allowance[column]
    return fen === null ? [] : [[t(`columns.${column}`), yuan(fen)] as const]
  })
  const title = `${allowance.payer.name} · ${t("allowances.title")}`
  return htmlPage(
    { title },
    <div className="flex flex-col gap-4 px-4 py-4">
      <h1 className="m-0 font-bold text-[1.3em]">{title}</h1>
      {allowance.warning ? <Callout tone="amber" title={warningText(t, allowance, locale)} /> : null}
      <div className={CARD}>
        <FactList rows={figures} />
      </div>
      <section className="flex flex-col gap-2">
        <h2 className="m-0 font-semibold text-[1em] text-ink-2">
          {t("statement.paper", { month: monthText(month, locale) })}
        </h2>
        {lines.length === 0 ? <p className="m-0">{t("statement.noLines")}</p> : null}
        {lines.map(({ entry, text, balance }) => (
          <div key={entry.id} className={CARD}>
            <span className="flex justify-between gap-2 font-semibold">
              <span>{entry.day}</span>
              <span>{yuan(entry.fen)}</span>
            </span>
            <span className="block">{text}</span>
            <span className="text-ink-2">{t("allowances.left", { yuan: yuan(balance) })}</span>
          </div>
        ))}
      </section>
      <p className="m-0 flex flex-wrap">
        {months
          .filter((other) => other !== month && other <= today)
          .map((other) => (
            <a key={other} href={`?month=${other}`} className={LINK}>
              {monthText(other, locale, false)}
            </a>
          ))}
      </p>
      <a href={`/s/${token}`} className={LINK}>
        {t("back")}
      </a>
    </div>,
  )
}

/** The holder's own allowance, with the statement of a month. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ token: string }> }) =>
  allowancePage((await params).token, monthInput.safeParse(new URL(request.url).searchParams.get("month")).data).catch(
    crashPage,
  ),
)
