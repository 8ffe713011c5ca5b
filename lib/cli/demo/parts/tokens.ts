import { createTokenInput } from "@/lib/integration/tokens/schema"
import { createToken } from "@/lib/integration/tokens/store/tokens"
import { must } from "../must"
import type { DemoOffice } from "../office"

/** A token for the page to show. Its secret is thrown away, so nobody can use it. */
export async function tokens({ organiser, now }: DemoOffice): Promise<void> {
  const input = createTokenInput.parse({ name: "大厅显示屏", areas: ["rooms", "meetings"], days: 365 })
  must("a token", await createToken(organiser, organiser.id, input, now))
}
