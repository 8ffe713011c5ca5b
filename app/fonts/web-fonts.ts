/**
 * The fonts of the office's pages, for machines without Chinese ones. Each layout that needs them imports this file: their
 * rules hold up the first paint, so the delegates' page has none and uses the phone's own.
 */
import "@fontsource-variable/noto-sans-sc"
import "@fontsource-variable/noto-serif-sc"
import "./rare.css"
