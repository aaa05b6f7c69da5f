package chat

// MinutesBlocks is the form of minutes that a screen lays out itself: a JSON array of [MinutesBlock]. Earlier releases
// refuse it.
const MinutesBlocks MinutesForm = "blocks"

// MinutesBlock is a heading, a paragraph or a table row of minutes. All its fields are plain text.
type MinutesBlock struct {
	// Shape is "title", "section" or "subject" for a heading; "fact", "group", "person" or "count" for a row; "verdict",
	// "warning" or "remark" for an emphasized paragraph; or "wording" for a quotation. Any other shape is a paragraph.
	Shape string `json:"shape"`
	Label string `json:"label,omitempty"` // the first column of a row, or a line above the text
	Text  string `json:"text,omitempty"`  // may have line breaks
	Note  string `json:"note,omitempty"`  // in small print, after the text
}
