// What deliberately differs from the last release, in the words of the comparison that finds it. Each has its step in CHANGELOG.md,
// which must contain the name that it stands under. Recording a release empties this table.

type Break = { readonly in: string; readonly differences: readonly (string | RegExp)[] }

export const BREAKS: Readonly<Record<string, readonly Break[]>> = {
  HUIWU_OUTPUT_VERSION: [{ in: "commands.json", differences: ["settings: HUIWU_OUTPUT_VERSION"] }],
  "`refuse`, `block`, `warn` and `ignore`": [
    {
      in: "commands.json",
      differences: [/^format of (?:rules|plan)\.json: customs\.severities\.\*=(?:refuse|block|warn|ignore)$/],
    },
  ],
  "/rooms/blocks": [
    { in: "commands.json", differences: ["methods of /rooms/blocks: GET"] },
    { in: "addresses.json", differences: ["parameters of /rooms/blocks: room"] },
  ],
  "`past`": [{ in: "addresses.json", differences: [/^parameters of \/meetings: past\??$/] }],
  饮食要求: [{ in: "addresses.json", differences: [/^headings of .*: 饮食要求$/] }],
  "/change/check": [{ in: "commands.json", differences: ["methods of /events/[]/change/check: GET"] }],
  "`Itinerary`": [{ in: "commands.json", differences: [/^format of event\.json: (?:tables\.Itinerary|version=1$)/] }],
  "`told`": [{ in: "commands.json", differences: [/^format of \w+\.json: tables\.Task\[\]\.told\??$/] }],
  "`announced…`": [
    {
      in: "commands.json",
      differences: [/^format of \w+\.json: tables\.Task(?:Helper)?\[\]\.(?:announced\w+|escalatedToId)\??$/],
    },
  ],
  "`alternatives`": [
    {
      in: "conflicts clashes.csv --rooms rooms.csv --roster roster.csv --json",
      differences: [/^\.json\[\d+\]\.alternatives/],
    },
  ],
}

const matches = (named: string | RegExp, found: string): boolean =>
  typeof named === "string" ? named === found : named.test(found)

/** The differences that no break names, and the breaks of this comparison that no longer differ. */
export function unexplained(comparison: string, found: readonly string[]): string[] {
  const named = Object.values(BREAKS)
    .flat()
    .flatMap((each) => (each.in === comparison ? each.differences : []))
  return [
    ...found.filter((difference) => !named.some((each) => matches(each, difference))),
    ...named
      .filter((each) => !found.some((difference) => matches(each, difference)))
      .map((each) => `no longer differs: ${each}`),
  ]
}
