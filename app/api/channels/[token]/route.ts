import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { linkMay } from "@/lib/core/accounts/schema/link-rights"
import { takeReport } from "@/lib/core/notices/store/settle"
import { SENDING_CHANNELS } from "@/lib/kernel/channels"
import { reportToken } from "@/lib/platform/channels/open"
import { postedReports } from "@/lib/platform/channels/sms"
import { clock } from "@/lib/platform/clock"
import { readInput } from "@/lib/platform/input"
import { jsonAnswer } from "@/lib/platform/json-answer"
import { route } from "@/lib/platform/route"
/** Takes the delivery reports that a provider posts. The address is the secret. Answers as 阿里云 and 腾讯云 expect. */
export const POST = route(
  { writes: true, bytes: 500_000 },
  async (request: Request, { params }: { params: Promise<{ token: string }> }) => {
    const given = linkTokenHash((await params).token)
    const channel = SENDING_CHANNELS.find((kind) => linkTokenHash(reportToken(kind)) === given)
    if (!channel || !linkMay("deliveryReports", "deliveryReports", "write")) return new Response(null, { status: 404 })
    const reports = readInput(postedReports, await request.json().catch(() => null))
    if (!reports.ok) return jsonAnswer(reports.refusal, 400)
    for (const report of reports.value) await takeReport(channel, report, clock.now())
    return jsonAnswer({ code: 0, msg: "OK", result: 0, errmsg: "OK" })
  },
)
