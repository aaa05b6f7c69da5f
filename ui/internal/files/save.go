package files

import (
	"cmp"
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/file/savefile"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/sheets"
)

const savedNoticeTime = 6 * time.Second

// savedFiles maps each file saved since the window opened to its path, or to "" while the save is in
// progress.
type savedFiles map[pictures.FileRef]string

func (s savedFiles) has(f pictures.FileRef) bool {
	info, err := os.Stat(s[f])
	return err == nil && info.Mode().IsRegular()
}

// saveFile saves a file in the Downloads folder, unless it is already saved, and shows the outcome in n.
func (d *Downloads) saveFile(f pictures.FileRef, file *chat.File, n *kit.Notice, done func(error)) {
	if d.saved.has(f) {
		d.tellSaved(f, n)
		done(nil)
		return
	}
	if path, begun := d.saved[f]; begun && path == "" {
		done(present.Busy())
		return
	}
	write := func(content func(io.Writer) error) (string, error) { return download(file, content) }
	d.writeFile(f, write, n, func(err error) {
		if words := sheets.WriteTrouble(err); words != "" {
			n.Warn(words, "")
		} else {
			n.Fail(err)
		}
		done(err)
	})
}

// SaveFiles saves the attachments of messages one by one and shows the count. Files that the node must fetch
// first are saved last, since fetching can be slow.
func (d *Downloads) SaveFiles(room string, messages []chat.Message) {
	var here, away []chat.Message
	for _, m := range messages {
		if rowview.HasFileHere(m) {
			here = append(here, m)
		} else if rowview.HasFile(m) {
			away = append(away, m)
		}
	}
	all := slices.Concat(here, away)
	saved := 0
	trouble := ""
	where := phrase.FilesIn
	tell := func(hint string) {
		d.Notice.Info(kit.Tr(phrase.FilesSaved, locale.Args{"Some": saved, "All": len(all)}), hint)
	}
	var save func(i int)
	save = func(i int) {
		f := pictures.FileRef{Room: room, ID: all[i].ID}
		name := all[i].File.Name
		tell(kit.Tr(phrase.FilesWait, locale.Args{"Name": markup.VisibleLine(name)}))
		d.saveFile(f, all[i].File, d.Notice, func(err error) {
			if err == nil {
				saved++
				if savefile.IsProgram(d.saved[f]) {
					where = phrase.FilesWhere
				}
			} else {
				words, _ := kit.Lang().Explain(err)
				trouble = markup.VisibleLine(name) + ": " + cmp.Or(sheets.WriteTrouble(err), words)
			}
			if i+1 < len(all) {
				save(i + 1)
			} else if len(all) > 1 {
				folder := markup.VisibleLine(kit.ToHome(filepath.Dir(d.saved[f])))
				tell(cmp.Or(trouble, kit.Tr(where, locale.Args{"Folder": folder})))
			}
		})
	}
	if len(all) > 0 {
		save(0)
	}
}

func (d *Downloads) saveFileAs(f pictures.FileRef, name string) {
	save := func(path string, done func(error)) {
		write := func(content func(io.Writer) error) (string, error) { return path, writeNew(path, content) }
		d.writeFile(f, write, d.Notice, done)
	}
	warning := warningIf(savefile.NamesProgram(name))
	suggested := filepath.Join("~", savefile.Name(name))
	d.AskFile(kit.Tr(phrase.FileSaveAs), warning, kit.Tr(phrase.Save), suggested, sheets.WriteTrouble, save)
}

// warningIf returns the warning for a program, and "" for other files.
func warningIf(program bool) string {
	if program {
		return kit.Tr(phrase.FileCareful)
	}
	return ""
}

// writeFile calls write in the background to store a file's content, and records the returned path.
func (d *Downloads) writeFile(
	f pictures.FileRef,
	write func(content func(io.Writer) error) (string, error),
	n *kit.Notice,
	done func(error),
) {
	if d.saved == nil {
		d.saved = savedFiles{}
	}
	d.saved[f] = ""
	node := d.Node
	present.Fetch(d.Calls, func(ctx context.Context) (string, error) {
		return write(func(w io.Writer) error { return node.ReadFile(ctx, f.Room, f.ID, w) })
	}, func(path string, err error) {
		delete(d.saved, f)
		if err == nil {
			d.saved[f] = path
			d.tellSaved(f, n)
		}
		done(err)
	})
}

func (d *Downloads) tellSaved(f pictures.FileRef, n *kit.Notice) {
	path := markup.VisibleLine(kit.ToHome(d.saved[f]))
	n.Info(kit.Tr(phrase.FileSaved)+": "+path+".", warningIf(savefile.IsProgram(d.saved[f])))
	said := n.Text.Segments[0]
	post := d.Calls.Post
	time.AfterFunc(savedNoticeTime, func() {
		post(func() {
			if n.Text.Segments[0] == said {
				n.Hide()
			}
		})
	})
}
