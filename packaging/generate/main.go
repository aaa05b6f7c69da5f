// Generate writes the files of the Linux packages that are derived from the program's code: manual pages,
// shell completions and systemd units.
//
//	go run ./packaging/generate VERSION DATE DIR
//
// It creates the directories share and lib in DIR, laid out as under /usr.
package main

import (
	"errors"
	"log"
	"os"
	"path/filepath"

	"tertulia/cli"
	"tertulia/cli/systemd"
)

func main() {
	if len(os.Args) != 4 {
		log.Fatal("usage: generate VERSION DATE DIR")
	}
	if err := generate(os.Args[1], os.Args[2], os.Args[3]); err != nil {
		log.Fatal(err)
	}
}

// generate writes all files below dir. It continues after a failure, and returns all errors together.
func generate(version, date, dir string) error {
	var errs []error
	collect := func(err error) { errs = append(errs, err) }
	makeFolder := func(folder string) (path string) {
		path = filepath.Join(dir, folder)
		collect(os.MkdirAll(path, 0o755))
		return path
	}
	root := cli.Commands()

	const withDescriptions = true
	bashFile := makeFolder("share/bash-completion/completions") + "/tertulia"
	collect(root.GenBashCompletionFileV2(bashFile, withDescriptions))
	zshFile := makeFolder("share/zsh/site-functions") + "/_tertulia"
	collect(root.GenZshCompletionFile(zshFile))
	fishFile := makeFolder("share/fish/vendor_completions.d") + "/tertulia.fish"
	collect(root.GenFishCompletionFile(fishFile, withDescriptions))

	for folder, isSystem := range map[string]bool{"lib/systemd/system": true, "lib/systemd/user": false} {
		unitFile := makeFolder(folder) + "/" + systemd.Name
		unit := systemd.Packaged(isSystem).String()
		collect(os.WriteFile(unitFile, []byte(unit), 0o644))
	}

	manFolder := makeFolder("share/man/man1")
	collect(writePages(root, version, date, manFolder))
	return errors.Join(errs...)
}
