/** Types for the few functions of fontkit we use; the package has none. */
declare module "fontkit" {
  export type Glyph = {
    readonly advanceWidth: number
    readonly path: { readonly commands: readonly { readonly command: string; readonly args: readonly number[] }[] }
  }
  export type Font = {
    readonly characterSet: readonly number[]
    readonly unitsPerEm: number
    readonly familyName: string
    hasGlyphForCodePoint(codePoint: number): boolean
    glyphsForString(text: string): readonly Glyph[]
    layout(
      text: string,
      features?: readonly string[],
    ): { readonly advanceWidth: number; readonly glyphs: readonly Glyph[] }
  }
  export function create(buffer: Buffer): Font
}
