#import "page.typ": *
#let draw(data) = [
#let head = data.head
#let mm(n) = n * 1mm
#show: sheet.with(head, margin: (x: 16mm, top: 14mm, bottom: 18mm))
#title-block(head)
#v(4pt)
#align(center, box(width: mm(data.plan.width), height: mm(data.plan.height), stroke: hair, {
  set align(left)
  let at(b, body) = place(dx: mm(b.x), dy: mm(b.y), box(width: mm(b.w), height: mm(b.h), align(center + horizon, body)))
  if data.plan.stage != none {
    let st = data.plan.stage
    place(dx: mm(st.x), dy: mm(st.y), rect(width: mm(st.w), height: mm(st.h), fill: rgb("#f7ebe8"), stroke: 0.6pt + seal, radius: 1mm))
    at(st, text(weight: "bold", size: 8pt, fill: seal, st.name))
  }
  for t in data.plan.tables {
    let stroke = if t.main { 1.2pt + seal } else { 0.6pt + rgb("#8c867a") }
    let fill = if t.main { rgb("#f7ebe8") } else { white }
    place(dx: mm(t.x), dy: mm(t.y), if t.round { ellipse(width: mm(t.w), height: mm(t.h), stroke: stroke, fill: fill) } else {
      rotate(t.turn * 1deg, rect(width: mm(t.w), height: mm(t.h), stroke: stroke, fill: fill, radius: 1mm))
    })
    let size = t.size * 1pt
    at(t, {
      set par(leading: 0.25em)
      text(weight: "bold", size: size, fill: if t.main { seal } else { ink }, t.label)
      linebreak()
      text(size: size * 0.7, fill: soft, t.count)
    })
  }
}))
#v(6pt)
#grid(columns: (1fr,) * 3, column-gutter: 6mm, row-gutter: 8pt, ..data.tables.map(table-of => {
  block(breakable: false, width: 100%, {
    block(width: 100%, above: 0pt, below: 3pt, stroke: (bottom: 0.8pt + if table-of.main { seal } else { ink }), inset: (bottom: 2.5pt), {
      text(weight: "bold", size: 12pt, fill: if table-of.main { seal } else { ink }, table-of.title)
      h(5pt)
      text(size: 8pt, fill: soft, table-of.count)
    })
    for line in table-of.people {
      block(above: 0pt, below: 0pt, width: 100%, inset: (y: 2pt), grid(
        columns: (8mm, 1fr, auto),
        text(size: 8.5pt, fill: soft, number-width: "tabular", line.seat),
        { set par(leading: 0.4em); text(size: 10.5pt, person(line.name)) },
        text(size: 8pt, fill: soft, line.note),
      ))
    }
  })
}))
]
