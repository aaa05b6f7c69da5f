package phrase

// The question about a data directory that comes from another computer.
const (
	CopyAsk           = "Are you {{.Name}}?"
	CopyFound         = "The conversations of {{.Name}} were copied or moved here from another computer."
	CopyIsMine        = "Yes, this is my new computer"
	CopyIsMineHint    = "Do not use the old copy again. To use two computers, link them in the settings instead."
	CopyIsNotMine     = "No, start without these conversations"
	CopyIsNotMineHint = "Nothing is deleted. The copied data moves to another folder, beside Tertulia’s own."
)
