// One line of text, which `huiwu doctor` prints and reads back.
#import "page.typ": sans
#let draw(data) = text(font: sans, fallback: false, data)
