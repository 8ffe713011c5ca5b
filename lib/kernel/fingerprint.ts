/** A short hash of a text (two FNV-1a runs), the same in the browser and on the server. Not for secrets. */
export function fingerprint(text: string): string {
  let first = 0x811c9dc5
  let second = 0x1b873593
  for (let i = 0; i < text.length; i += 1) {
    const unit = text.charCodeAt(i)
    first = Math.imul(first ^ unit, 0x01000193)
    second = Math.imul(second ^ (unit + i), 0x01000193)
  }
  return (first >>> 0).toString(36) + (second >>> 0).toString(36)
}
