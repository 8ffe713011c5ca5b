/** The cookies of the browser from which actions are sent. The test hands them to `next/headers`. */
export const cookies = new Map<string, string>()
