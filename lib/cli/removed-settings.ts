import { UsageError } from "./options"

/** Settings that no longer exist. To ignore one would change a script's results without a word. */
const REMOVED = ["HUIWU_OUTPUT_VERSION"]

export function refuseRemovedSettings(): void {
  const name = REMOVED.find((each) => process.env[each])
  if (name)
    throw new UsageError(
      `设置 ${name} 已取消，请将其删除。须办理的事项见 CHANGELOG.md。`,
      `The setting ${name} no longer exists. Remove it, and take the step that CHANGELOG.md gives for it.`,
    )
}
