#import "page.typ": *
#let draw(data) = [
#let head = data.head
#let mm(n) = n * 1mm
#let layout = data.layout
#let size = layout.size * 1pt
#let small = layout.small * 1pt
#set page(header-ascent: 0mm)
#show: sheet.with(head, paper: data.paper, margin: (x: 12mm, top: if data.paper != "a4" { 13mm } else { 12mm }, bottom: if data.paper != "a4" { 18mm } else { 17mm }))
#let heading(words) = block(
  width: 100%,
  height: mm(layout.slot),
  spacing: 0pt,
  inset: (bottom: 1.2mm),
  stroke: (bottom: 0.9pt + seal),
  align(bottom, text(weight: "bold", fill: seal, size: size, words)),
)
// The name and the seat, below them the delegation and the way. Every entry has the same height, or twice that.
#let entry(one) = block(width: 100%, height: one.lines.len() * mm(layout.slot), spacing: 0pt, stroke: (bottom: 0.25pt + rgb("#d5cfc2")), {
  set par(leading: 0.28em)
  let name = one.lines.join("\n")
  // On the line of the seat in any script, and clear of the note.
  set text(top-edge: 0.73em)
  set par(leading: 0.7em) if is-deep(name)
  place(left + top, dy: 1.1mm, text(size: one.size * if is-deep(name) { 0.8pt } else { 1pt }, of-name(name)))
  place(right + top, dy: 1.1mm, text(size: size, weight: "bold", number-width: "tabular", one.seat))
  place(left + bottom, dy: -0.9mm, text(size: one.noteSize * 1pt, fill: soft, one.note))
  place(right + bottom, dy: -0.9mm, text(size: small, fill: soft, one.way))
})
#for (i, columns) in data.pages.enumerate() {
  if i > 0 { pagebreak() }
  // The sheets hang side by side: each has the title.
  block(height: 19mm, width: 100%, spacing: 0pt, title-block(head, size: if data.paper != "a4" { 24pt } else { 18pt }))
  grid(
    columns: (mm(layout.width),) * columns.len(),
    column-gutter: mm(layout.gutter),
    ..columns.map(lines => stack(dir: ttb, ..lines.map(line => if "head" in line { heading(line.head) } else { entry(line) }))),
  )
}
]
