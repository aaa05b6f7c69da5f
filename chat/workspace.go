package chat

// MaxFolders is how many folders a person can have.
const MaxFolders = 20

// MaxDraft is the size in bytes of the longest draft that follows a person to their linked devices.
const MaxDraft = 16 << 10

// Workspace is the part of a window's state that follows a person to their linked devices.
type Workspace struct {
	Drafts  map[string]string // unsent texts, by room ID
	Folders []Folder          // in the order of their tabs
}

// Folder is a named set of rooms. A room can be in several folders.
type Folder struct {
	Name  string
	Rooms []string // room IDs
	ID    string   // stays the same if the folder is renamed; "" in a new folder, until a node with linked devices has chosen one
}
