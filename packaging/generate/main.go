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

func generate(version, date, dir string) error {
	var errs []error
	in := func(folder string) string {
		path := filepath.Join(dir, folder)
		errs = append(errs, os.MkdirAll(path, 0o755))
		return path
	}
	root := cli.Commands()
	errs = append(errs, root.GenBashCompletionFileV2(in("share/bash-completion/completions")+"/tertulia", true))
	errs = append(errs, root.GenZshCompletionFile(in("share/zsh/site-functions")+"/_tertulia"))
	errs = append(errs, root.GenFishCompletionFile(in("share/fish/vendor_completions.d")+"/tertulia.fish", true))
	for folder, system := range map[string]bool{"lib/systemd/system": true, "lib/systemd/user": false} {
		errs = append(errs, os.WriteFile(in(folder)+"/"+systemd.Name, []byte(systemd.Packaged(system).String()), 0o644))
	}
	errs = append(errs, writePages(root, version, date, in("share/man/man1")))
	return errors.Join(errs...)
}
