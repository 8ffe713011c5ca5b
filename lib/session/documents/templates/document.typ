// A file of one or more documents, each drawn by its own template.
#for part in json(bytes(sys.inputs.parts)) {
  import part.template + ".typ": draw
  draw(part.data)
}
