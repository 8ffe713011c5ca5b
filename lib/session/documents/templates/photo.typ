#import "page.typ": *
#let draw(data) = [
#let head = data.head
#show: sheet.with(head, paper: "a3", flipped: true, margin: (x: 15mm, top: 14mm, bottom: 18mm))
#title-block(head, size: 22pt)
#let size = data.size * 1pt
#let one-of(one) = box(
  inset: (x: 0.8mm, y: 1mm),
  stroke: if one.head { 0.9pt + seal } else { 0.4pt + rgb("#b9b2a4") },
  radius: 0.6mm,
  fill: if one.head { rgb("#f7ebe8") } else { white },
  align(center, {
    set par(leading: size * 0.34)
    text(size: size, weight: if one.head { "bold" } else { "regular" }, of-name(one.name))
    linebreak()
    text(size: size * 0.55, fill: soft, str(one.rank) + if one.addition != "" { text(fill: ink, "\u{a0}" + one.addition) })
  }),
)
#let label(row) = text(size: calc.max(7pt, size * 0.6), fill: soft, row.title + [ · ] + row.count)
#let camera = align(center, box(inset: (x: 5mm, y: 2mm), fill: ink, radius: 0.6mm, text(size: 11pt, fill: white, weight: "bold", data.camera)))
#if data.oneLine {
  v(1fr)
  for row in data.rows {
    let people = align(center, grid(columns: row.people.len(), column-gutter: 0.8mm, align: center + horizon, ..row.people.map(one-of)))
    if data.beside {
      block(width: 100%, above: size * 0.6, below: 0pt, breakable: false, grid(
        columns: (16mm, 1fr, 16mm),
        align: horizon,
        text(size: 8pt, fill: soft, row.title + linebreak() + row.count),
        people,
      ))
    } else {
      block(width: 100%, above: size * 0.9, below: 0pt, breakable: false, {
        people
        v(-2pt)
        align(center, label(row))
      })
    }
  }
  v(1fr)
  camera
  v(1fr)
} else {
  // Too many for one sheet: each row of the photo goes on over several lines, from left to right.
  for row in data.rows {
    block(above: 12pt, below: 5pt, sticky: true, width: 100%, stroke: (bottom: 0.6pt + ink), inset: (bottom: 2.5pt), text(size: 12pt, weight: "bold", row.title) + h(6pt) + text(size: 9pt, fill: soft, row.count))
    set par(leading: 1.2mm)
    row.people.map(one-of).join(h(0.8mm))
  }
  v(10pt)
  camera
}
#if data.leftApart { pagebreak() }
#text(size: 9pt, fill: soft, data.left)
]
