export type LinkContext = { params: Promise<{ link: string }> }
