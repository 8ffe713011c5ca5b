/**
 * The severities of findings by rank. To add a level, add one line here and its words: `findings.severity` for what a
 * finding shows, `rules.severity` and `rules.severityHint` for what can be chosen.
 * blocksSaving: a change that causes the finding is not saved. blocksPublishing: must be solved or waived before the
 * plan is published. blocksGate: red on the readiness board, so its gates close only with a reason.
 * warning: somebody should look at it. hidden: not shown.
 */
const RANK = { blocksSaving: 40, blocksPublishing: 30, blocksGate: 25, warning: 20, hidden: 0 } as const

/** What an event or the office may choose for a check. */
export type SeverityChoice = keyof typeof RANK
/** The severity of a finding. Hidden findings are never reported. */
export type Severity = Exclude<SeverityChoice, "hidden">
type Graded = { readonly severity: SeverityChoice }

/** All choices, gravest first. */
export const SEVERITY_CHOICES: readonly SeverityChoice[] = (Object.keys(RANK) as SeverityChoice[]).sort(
  (a, b) => RANK[b] - RANK[a],
)

/** True when a change that causes this finding must not be saved. */
export const blocksSaving = ({ severity }: Graded): boolean => RANK[severity] >= RANK.blocksSaving
/** True when the finding must be solved or waived before the plan is published. */
export const blocksPublishing = ({ severity }: Graded): boolean => RANK[severity] >= RANK.blocksPublishing
/** True when the finding is red on the readiness board. */
export const blocksGate = ({ severity }: Graded): boolean => RANK[severity] >= RANK.blocksGate
export const isShown = (severity: SeverityChoice): severity is Severity => RANK[severity] > RANK.hidden

/** Sort order: gravest first. */
export const byGravity = (a: Graded, b: Graded): number => RANK[b.severity] - RANK[a.severity]
/** The less grave of two choices. */
export const milder = <A extends SeverityChoice, B extends SeverityChoice>(a: A, b: B): A | B =>
  RANK[a] <= RANK[b] ? a : b

type WithChoices = { readonly severities: Readonly<Partial<Record<string, SeverityChoice>>> }

/** The severities that are chosen for an event, by the code of the check. Its own choice goes before the office's. */
export const chosenFor = (office: WithChoices, event: WithChoices): WithChoices["severities"] => ({
  ...office.severities,
  ...event.severities,
})
