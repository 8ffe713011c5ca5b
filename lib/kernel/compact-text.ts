/** Text for comparing, whatever its capitals, spaces and character width. Brackets and punctuation stay. */
export const compactText = (text: string): string => text.normalize("NFKC").replace(/\s/g, "").toLowerCase()
