package phrase

// Album stands in one line for a picture that was sent with others.
const Album = "Album"
