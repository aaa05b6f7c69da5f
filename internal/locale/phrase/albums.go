package phrase

// Album is the one-line preview of a picture that is part of an album.
const Album = "Album"
