package command

import (
	"io"
	"os"
)

// ageHeader is the first line of a file that is encrypted with age.
const ageHeader = "age-encryption.org/v1\n"

// IsAgeFile reports whether path is a readable, regular file that is encrypted with age, as backups are.
func IsAgeFile(path string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() { // reading from a pipe could block, and would consume its data
		return false
	}
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	header := make([]byte, len(ageHeader))
	_, err = io.ReadFull(f, header)
	return err == nil && string(header) == ageHeader
}
