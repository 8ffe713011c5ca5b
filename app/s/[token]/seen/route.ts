import { SEEN_LIMITS, takeSeen } from "@/app/_link/home/seen"
import { route } from "@/lib/platform/route"

export const POST = route(SEEN_LIMITS, async (request: Request, { params }: { params: Promise<{ token: string }> }) =>
  takeSeen(`/s/${(await params).token}`, request),
)
