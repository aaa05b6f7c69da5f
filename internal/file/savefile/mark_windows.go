package savefile

import (
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"
)

// mark flags f as downloaded from the internet in its Zone.Identifier stream, so that SmartScreen checks it
// and Office disables its macros. File systems without named streams, such as FAT, are ignored.
func mark(f *os.File) error {
	var flags uint32
	err := windows.GetVolumeInformationByHandle(windows.Handle(f.Fd()), nil, 0, nil, nil, &flags, nil, 0)
	if err == nil && flags&windows.FILE_NAMED_STREAMS == 0 {
		return nil
	}
	path, err := filepath.Abs(f.Name()) // the relative path "a:Zone.Identifier" would mean drive A
	if err != nil {
		return err
	}
	return os.WriteFile(path+":Zone.Identifier", []byte("[ZoneTransfer]\r\nZoneId=3\r\n"), 0o600)
}
