package desktop

import (
	"os"
	"path/filepath"

	"github.com/adrg/xdg"
)

// DictionaryFolders returns the folders that may contain Hunspell dictionaries. The user's own folders come first.
func DictionaryFolders() []string {
	folders := filepath.SplitList(os.Getenv("DICPATH"))
	dataDirs := append([]string{xdg.DataHome}, xdg.DataDirs...)
	for _, data := range dataDirs {
		folders = append(folders, filepath.Join(data, "hunspell"), filepath.Join(data, "myspell"))
	}
	return folders
}
