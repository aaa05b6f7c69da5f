package phrase

// Folders of conversations.
const (
	FolderAll         = "All"
	FolderAdd         = "Add to folder"
	FolderNew         = "New folder"
	FolderName        = "Name of the folder"
	FolderAbout       = "Folders sort your conversations on your computers. Nobody else sees them."
	FolderTaken       = "Another folder has this name."
	FolderRename      = "Rename folder"
	FolderDelete      = "Remove folder"
	FolderDeleteAbout = "The folder “{{.Name}}” will be deleted. Its conversations are kept."
	FolderEmpty       = "This folder is empty. Right-click a conversation under “All” to add it."
)
