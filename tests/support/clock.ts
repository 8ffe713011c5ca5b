/** When tests begin, whatever the machine's date: a Tuesday, 10:00 in Beijing, six weeks before the sample session. */
export const TEST_NOW = "2026-12-01T02:00:00Z"
