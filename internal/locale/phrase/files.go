package phrase

// Texts for opening attachments, translated in ../translations/files.LANGUAGE.json.
const (
	ProgramTitle  = "Open {{.Name}}?"
	ProgramWarn   = "This file can run code on your computer. Open it only if you trust whoever sent it."
	ProgramOpen   = "Open anyway"
	FileNoProgram = "No program could open this file."
	FileNoManager = "The folder could not be opened."
	FileWhere     = "The file is saved as {{.Path}}."
	FilesIn       = "They are in {{.Folder}}."
)
