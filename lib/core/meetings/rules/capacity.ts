const CAPACITY =
  /^(?:capacity|limit|places|max(?:imum)?\.?(?: (?:attendees|participants|places))?|限额|名额|人数上限|限报人数)$/i

/** True for the heading of a programme's column that limits the sign-ups for its sessions. */
export const isCapacityHeading = (heading: string): boolean => CAPACITY.test(heading)
