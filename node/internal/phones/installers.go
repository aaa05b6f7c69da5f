package phones

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/node/internal/host"
)

// maxInstallers is the maximum number of installer files offered for download.
const maxInstallers = 64

// endings are the file extensions of Tertulia's installers.
var endings = []string{".deb", ".rpm", ".exe", ".dmg", ".zip", ".tar.gz"}

// installerOffer is the folder from which the page offers Tertulia's installers for download.
type installerOffer struct {
	host *host.Host

	changing longlock.Mutex         // keeps the stored setting and folder in step
	folder   atomic.Pointer[string] // "" if nothing is offered
}

func (o *installerOffer) load(ctx context.Context) error {
	folder, err := o.host.Store.Get(ctx, host.SettingInstallers)
	o.folder.Store(new(string(folder)))
	return err
}

// OfferInstallers implements chat.Phones.OfferInstallers.
func (o *installerOffer) OfferInstallers(ctx context.Context, folder string) (names []string, err error) {
	if chat.GuestOf(ctx) != nil {
		return nil, errGuest
	}
	var kept []byte
	if folder != "" {
		folder, err = filepath.Abs(folder)
		if err != nil {
			return nil, err
		}
		found, err := installersIn(folder)
		if err != nil {
			return nil, chat.Errorf(chat.CodeInvalid, "The folder %s cannot be read.", folder).WithCause(err)
		}
		if len(found) == 0 {
			return nil, chat.Errorf(chat.CodeNotFound, "The folder %s contains no Tertulia installers.", folder).
				WithHint("Put the downloaded installers in the folder without renaming them.")
		}
		for _, i := range found {
			names = append(names, i.Name)
		}
		kept = []byte(folder)
	}
	o.changing.Lock()
	defer o.changing.Unlock()
	if err := o.host.Store.Put(ctx, host.SettingInstallers, kept); err != nil {
		return nil, err
	}
	o.folder.Store(&folder)
	o.host.Notify(chat.Changes{Node: true})
	return names, nil
}

// Installers returns the installers currently in the offered folder, sorted by name.
func (o *installerOffer) Installers() []chat.Installer {
	folder := *o.folder.Load()
	if folder == "" {
		return nil
	}
	found, _ := installersIn(folder) // treat an unreadable folder as empty
	return found
}

func installersIn(folder string) (found []chat.Installer, err error) {
	files, err := os.ReadDir(folder)
	for _, f := range files {
		if !isPackage(f.Name()) || len(found) == maxInstallers {
			continue
		}
		if info, err := f.Info(); err == nil && info.Mode().IsRegular() {
			found = append(found, chat.Installer{
				Name: f.Name(),
				Path: filepath.Join(folder, f.Name()),
				Size: info.Size(),
			})
		}
	}
	return found, err
}

// isPackage reports whether name looks like a Tertulia installer. An archive must also name an operating
// system, which excludes exports and backups named after the program.
func isPackage(name string) bool {
	name = strings.ToLower(name)
	has := func(word string) bool { return strings.Contains(name, word) }
	endsWith := func(ending string) bool { return strings.HasSuffix(name, ending) }
	switch {
	case !strings.HasPrefix(name, "tertulia"), !slices.ContainsFunc(endings, endsWith):
		return false
	case endsWith(".zip"), endsWith(".tar.gz"):
		return slices.ContainsFunc([]string{"linux", "macos", "windows"}, has)
	}
	return true
}
