package desktop

import (
	"os"
	"path/filepath"

	"github.com/adrg/xdg"
)

// DictionaryFolders returns the folders in which Hunspell dictionaries may lie, the user's own first.
func DictionaryFolders() []string {
	folders := filepath.SplitList(os.Getenv("DICPATH"))
	for _, data := range append([]string{xdg.DataHome}, xdg.DataDirs...) {
		folders = append(folders, filepath.Join(data, "hunspell"), filepath.Join(data, "myspell"))
	}
	return folders
}
