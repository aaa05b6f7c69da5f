package ui

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/internal/received"
)

const savedNoticeTime = 6 * time.Second

// savedFiles has where files were saved since the window opened; "" while one is being saved.
type savedFiles map[fileRef]string

func (s savedFiles) has(f fileRef) bool {
	_, err := os.Stat(s[f])
	return err == nil
}

// saveFile saves a file among the downloads, unless it is saved already. The notice tells how that went.
func (d *downloads) saveFile(f fileRef, name string, n *notice, done func(error)) {
	if d.saved.has(f) {
		d.tellSaved(f, n)
		done(nil)
		return
	}
	if path, begun := d.saved[f]; begun && path == "" {
		done(busy())
		return
	}
	create := func() (*os.File, error) { return newDownload(received.Name(name)) } // a node elsewhere could give any name
	d.writeFile(f, create, n, func(err error) {
		if words := saveTrouble(err); words != "" {
			n.say(words, "")
		} else {
			n.fail(err)
		}
		done(err)
	})
}

func hasFile(m chat.Message) bool { return m.File != nil }

func hasFileHere(m chat.Message) bool { return hasFile(m) && m.File.State == chat.FileHere }

// saveFiles saves the files of some messages one after the other, and says how many. Those that the node
// has to fetch come last, since that can take long.
func (d *downloads) saveFiles(room string, messages []chat.Message) {
	var here, away []chat.Message
	for _, m := range messages {
		if hasFileHere(m) {
			here = append(here, m)
		} else if hasFile(m) {
			away = append(away, m)
		}
	}
	all, saved, trouble := slices.Concat(here, away), 0, ""
	tell := func(hint string) { d.notice.say(tr(textFilesSaved, args{"Some": saved, "All": len(all)}), hint) }
	var save func(i int)
	save = func(i int) {
		f, name := fileRef{room, all[i].ID}, all[i].File.Name
		tell(tr(textFilesWait, args{"Name": visibleLine(name)}))
		d.saveFile(f, name, d.notice, func(err error) {
			if err == nil {
				saved++
			} else {
				words, _ := wordsOf(err)
				trouble = visibleLine(name) + ": " + cmp.Or(saveTrouble(err), words)
			}
			if i+1 < len(all) {
				save(i + 1)
			} else if len(all) > 1 {
				tell(cmp.Or(trouble, tr(textFilesWhere, args{"Folder": visibleLine(toHome(filepath.Dir(d.saved[f])))})))
			}
		})
	}
	if len(all) > 0 {
		save(0)
	}
}

func (d *downloads) saveFileAs(f fileRef, name string) {
	d.askFile(tr(textFileSaveAs), tr(textFileCareful), tr(textSave), filepath.Join("~", received.Name(name)), saveTrouble, func(path string, done func(error)) {
		d.writeFile(f, func() (*os.File, error) { return os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600) }, d.notice, done)
	})
}

func (d *downloads) writeFile(f fileRef, create func() (*os.File, error), n *notice, done func(error)) {
	if d.saved == nil {
		d.saved = savedFiles{}
	}
	d.saved[f] = ""
	node := d.node
	fetch(d.calls, func(ctx context.Context) (string, error) {
		to, err := create()
		if err != nil {
			return "", err
		}
		return to.Name(), received.Write(to, func(w io.Writer) error { return node.ReadFile(ctx, f.room, f.id, w) })
	}, func(path string, err error) {
		if delete(d.saved, f); err == nil {
			d.saved[f] = path
			d.tellSaved(f, n)
		}
		done(err)
	})
}

func saveTrouble(err error) string {
	if errors.Is(err, os.ErrExist) {
		return tr(textFileThere)
	}
	if _, ofFile := errors.AsType[*os.PathError](err); ofFile {
		return tr(textFileNotWritten)
	}
	return ""
}

func (d *downloads) tellSaved(f fileRef, n *notice) {
	n.say(tr(textFileSaved)+": "+visibleLine(toHome(d.saved[f]))+".", tr(textFileCareful))
	said := n.text.Segments[0]
	post := d.calls.post
	time.AfterFunc(savedNoticeTime, func() {
		post(func() {
			if n.text.Segments[0] == said {
				n.hide()
			}
		})
	})
}

func (d *downloads) showInFolder(f fileRef) {
	d.tellSaved(f, d.notice)
	d.notice.fail(d.app.OpenURL(&url.URL{Scheme: "file", Path: filepath.ToSlash(filepath.Dir(d.saved[f]))}))
}

// newDownload makes a file among the downloads of the person, under a name that no other has.
func newDownload(name string) (*os.File, error) {
	home, err := os.UserHomeDir()
	if err != nil {
		return nil, err
	}
	folder := filepath.Join(home, "Downloads")
	if info, err := os.Stat(folder); err != nil || !info.IsDir() {
		folder = home
	}
	end := filepath.Ext(name)
	stem := name[:len(name)-len(end)]
	for n := 1; ; n++ {
		f, err := os.OpenFile(filepath.Join(folder, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if !errors.Is(err, os.ErrExist) {
			return f, err
		}
		name = stem + " (" + strconv.Itoa(n) + ")" + end
	}
}
