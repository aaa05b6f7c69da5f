package savefile

import (
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"
)

// mark says in the stream Zone.Identifier that f comes from the internet. SmartScreen then checks
// it, and Office opens it without macros. A disk that has no streams, such as one with FAT, is no error.
func mark(f *os.File) error {
	var flags uint32
	err := windows.GetVolumeInformationByHandle(windows.Handle(f.Fd()), nil, 0, nil, nil, &flags, nil, 0)
	if err == nil && flags&windows.FILE_NAMED_STREAMS == 0 {
		return nil
	}
	path, err := filepath.Abs(f.Name()) // "a:Zone.Identifier" would be a file on the drive A
	if err != nil {
		return err
	}
	return os.WriteFile(path+":Zone.Identifier", []byte("[ZoneTransfer]\r\nZoneId=3\r\n"), 0o600)
}
