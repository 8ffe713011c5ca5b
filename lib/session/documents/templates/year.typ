#import "page.typ": *
// A year on one page (lib/workflows/year/rules/papers.ts). The type shrinks until everything fits.
#let entry(line) = grid(
  columns: (1.2em, 1fr),
  line.mark,
  par(leading: 0.45em, if line.when != "" { text(weight: "bold", line.when) + h(0.4em) } + line.title),
)

#let cell(part) = stack(spacing: 0.65em, text(weight: "bold", fill: seal, part.title), ..part.lines.map(entry))

#let plan(data, size) = {
  set text(size: size)
  let has-points = data.points.lines.len() > 0
  let quarters-have-lines = data.quarters.any(cells => cells.first().lines.len() > 0)
  table(
    columns: (..if has-points { (1fr,) }, if quarters-have-lines { 0.8fr } else { auto }, 1fr, 1fr, 1fr),
    stroke: hair,
    inset: 0.6em,
    ..if has-points { (table.cell(rowspan: 4, cell(data.points)),) },
    ..data.quarters.map(cells => (table.cell(fill: rgb("#0000000d"), cell(cells.first())), ..cells.slice(1).map(cell))).flatten(),
  )
  block(above: 6pt, text(size: 8pt, fill: soft, data.legend))
}

#let draw(data) = {
  show: sheet.with(data.head, paper: data.paper, flipped: true, margin: (x: 12mm, top: 12mm, bottom: 16mm))
  title-block(data.head)
  block(height: 1fr, width: 100%, layout(room => {
    let size = 11pt
    while size > 2pt and measure(plan(data, size), width: room.width).height > room.height { size = size * 0.93 }
    plan(data, size)
  }))
}
