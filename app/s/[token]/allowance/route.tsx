import { crashPage, gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { CARD, LINK, Section } from "@/app/_link/parts"
import { FactList } from "@/components/ui/fact-list"
import { Callout } from "@/components/ui/panel"
import { statementsOfMonth } from "@/lib/cars/car-accounts/queries/allowances"
import { allowanceOfLink } from "@/lib/cars/car-accounts/queries/links"
import { monthInput, payerKey } from "@/lib/cars/car-accounts/schema/money"
import { statementLines } from "@/lib/cars/car-accounts/templates/statement-lines"
import { warningText } from "@/lib/cars/car-accounts/templates/words"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { yuanText } from "@/lib/kernel/money"
import { officialMonth } from "@/lib/kernel/official/dates"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"

async function allowancePage(token: string, asked: string | undefined): Promise<Response> {
  const link = await standingLinkByToken(token, "allowance")
  const own = link && (await allowanceOfLink(link, clock.now(), asked))
  if (!own) return gonePage()
  const { allowance, today } = own
  const locale = await currentLocale()
  const t = wordsFor(locale, "carAccounts")
  const yuan = (fen: number): string => yuanText(fen, locale, { withFen: true })
  const month = asked ?? today.slice(0, 7)
  const { statements, ...around } = await statementsOfMonth(month, payerKey(allowance.payer))
  const lines = statements.flatMap((statement) => statementLines(statement, around, { t, locale }))
  const months = Array.from({ length: 12 }, (_, at) => `${month.slice(0, 4)}-${String(at + 1).padStart(2, "0")}`)
  const figures = (["granted", "used", "balance", "forecast", "saved"] as const).flatMap((column) => {
    const fen = allowance[column]
    return fen === null ? [] : [[t(`columns.${column}`), yuan(fen)] as const]
  })
  const title = `${allowance.payer.name} · ${t("allowances.title")}`
  return linkPage(
    { home: `/s/${token}`, title },
    <>
      {allowance.warning ? <Callout tone="amber" title={warningText(t, allowance, locale)} /> : null}
      <div className={CARD}>
        <FactList rows={figures} />
      </div>
      <Section title={t("statement.paper", { month: officialMonth(month, locale) })}>
        {lines.length === 0 ? <p className="m-0">{t("statement.noLines")}</p> : null}
        {lines.map(({ entry, corrects, fen, text, balance }) => (
          <div key={`${entry.id} ${corrects?.by.id}`} className={CARD}>
            <span className="flex justify-between gap-2 font-semibold">
              <span>{entry.day}</span>
              <span>{yuan(fen)}</span>
            </span>
            <span className="block">{text}</span>
            <span className="text-ink-2">{t("allowances.left", { yuan: yuan(balance) })}</span>
          </div>
        ))}
      </Section>
      <p className="m-0 flex flex-wrap">
        {months
          .filter((other) => other !== month && other <= today)
          .map((other) => (
            <a key={other} href={`?month=${other}`} className={LINK}>
              {officialMonth(other, locale, false)}
            </a>
          ))}
      </p>
    </>,
  )
}

/** The holder's own allowance, with the statement of a month. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ token: string }> }) =>
  allowancePage((await params).token, monthInput.safeParse(new URL(request.url).searchParams.get("month")).data).catch(
    crashPage,
  ),
)
