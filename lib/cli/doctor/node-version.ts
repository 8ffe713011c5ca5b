import { englishDetail } from "@/lib/platform/operator-language"
import { type Finding, fine, warning } from "./finding"

/** The last day of security updates, by major version, after the release schedule of Node.js. */
const END_OF_LIFE: Readonly<Record<string, string>> = {
  20: "2026-04-30",
  21: "2024-06-01",
  22: "2027-04-30",
  23: "2025-06-01",
  24: "2028-04-30",
  25: "2026-06-01",
  26: "2029-04-30",
}

/** Warns of a version that gets no more security updates. bin/huiwu.mjs has refused one that is too old to run. */
export function checkNodeVersion(version: string, now: Date): Finding {
  const end = END_OF_LIFE[Number.parseInt(version, 10)]
  if (!end || now.toISOString().slice(0, 10) <= end)
    return fine(`Node.js ${version}`, `${englishDetail(`Node.js ${version} is `)}fine`)
  return warning(
    `Node.js ${version} 已于 ${end} 停止安全更新，请改用仍在维护的 LTS 版本`,
    `this Node.js${englishDetail(` (${version})`)} reached its end of life on ${end} and gets no security updates: install a maintained LTS version`,
  )
}
