/** "云溪宾馆·第一会议室", or only the room when the venue is unknown. */
export const roomTitle = ({ venueName, name }: { venueName: string; name: string }): string =>
  venueName === "" ? name : `${venueName}·${name}`
