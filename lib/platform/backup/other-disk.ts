import { stat, statfs } from "node:fs/promises"

/** Linux's tmpfs, ramfs and overlayfs (statfs(2)): their files go with the next restart, or with the container. */
const SHORT_LIVED = [0x01021994, 0x858458f6, 0x794c7630]

/** Whether a folder is on a lasting file system other than that of the data directory. Throws when either is missing. */
export async function isOnOtherDisk(folder: string, data: string): Promise<boolean> {
  const [ofFolder, ofData, { type }] = await Promise.all([stat(folder), stat(data), statfs(folder)])
  return ofFolder.dev !== ofData.dev && !SHORT_LIVED.includes(type)
}
