package chatexport

import (
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/folder"
	"tertulia/internal/text/charset"
)

// kind says which program has made an export.
type kind int

const (
	kindUnknown kind = iota
	kindWhatsApp
	kindTelegram
	kindSlack
	kindHistory // Tertulia, or one of the two programs that it replaces
)

const (
	maxWrappers = 3        // folder depth searched for an export
	maxListed   = 10       // exports listed in an error message
	sampleBytes = 16 << 10 // prefix of a file used to detect its kind
)

const formatsHint = "These can be imported: WhatsApp's text export, Telegram's result.json, Slack's export, Tertulia's json or jsonl, and the older programs' JSON."

// forPeople recognizes Tertulia's human-readable exports, by the day heading of the text format or the CSS of
// the HTML format.
var forPeople = regexp.MustCompile(`UTC([+-]\d\d:\d\d)?\)\n\d\d:\d\d  |color-scheme: light dark; --ground:`)

var (
	errUnknown      = chat.Errorf(chat.CodeInvalid, "This is not an export of a chat that can be imported.").WithHint(formatsHint)
	errTelegramPage = chat.Errorf(chat.CodeInvalid, "This is Telegram's export as HTML. Export the chat again, with JSON as the format.").WithHint(formatsHint)
	errForPeople    = chat.Errorf(chat.CodeInvalid, "This is Tertulia's export for people to read. Export the history again as json.").WithHint(formatsHint)
)

// find returns the kind and path of the export at name, which is a file or a folder to search.
func (s *source) find(name string) (kind, string, error) {
	if s.has(name) {
		k, err := s.kindOf(name)
		return k, name, err
	}
	exports, refusal := s.exportsIn(name, 0)
	switch {
	case len(exports) == 0 || s.ctx.Err() != nil:
		return kindUnknown, "", cmp.Or(s.ctx.Err(), refusal)
	case len(exports) > 1:
		if exports[0] == "." {
			exports[0] = s.name
		}
		if len(exports) > maxListed {
			exports = append(exports[:maxListed], "…")
		}
		return kindUnknown, "", chat.Errorf(chat.CodeInvalid, "There are several exports here: %s.", strings.Join(exports, ", ")).WithHint("Import one file at a time.")
	case !s.has(exports[0]):
		return kindSlack, exports[0], nil
	case s.isZip() && ending(exports[0]) == ".zip":
		return kindUnknown, "", errUnknown.WithHint(unpackHint)
	}
	_, name, err := s.unzipped(exports[0])
	if err != nil {
		return kindUnknown, "", err
	}
	return s.find(name)
}

func (s *source) isZip() bool {
	_, is := s.files.(*zip.Reader)
	return is
}

func ending(name string) string { return strings.ToLower(path.Ext(name)) }

// exportsIn searches dir recursively for export files and Slack folders, ignoring files that are attachments
// of another export. If it finds none, refusal may explain why.
func (s *source) exportsIn(dir string, depth int) (exports []string, refusal error) {
	files, folders, err := s.list(dir)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(files, s.isSlackDay) {
		return []string{dir}, nil
	}
	all, sent := len(folders), map[string]bool{}
	folders = slices.DeleteFunc(folders, s.isSlackChannel)
	workspace := len(folders) < all
	if workspace {
		exports, sent[path.Join(dir, "__uploads")] = []string{dir}, true
	}
	var chats []string
	for _, name := range files {
		var k kind
		var err error
		switch ending(name) {
		case ".txt", ".json", ".jsonl", ".html":
			k, err = s.kindOf(name)
		case ".zip":
			if s.packsExport(name) {
				exports = append(exports, name)
			}
		}
		switch k {
		case kindUnknown:
			if errors.Is(err, errTelegramPage) || ending(name) == ".txt" && chatIn(stem(name)) != "" || path.Base(name) == "result.json" || path.Base(name) == "_chat.txt" {
				refusal = cmp.Or(err, refusal)
			}
			continue
		case kindSlack:
			if workspace { // a metadata file of the workspace
				continue
			}
		case kindWhatsApp:
			chats = append(chats, name)
		case kindTelegram:
			sent[path.Join(dir, "files")], sent[path.Join(dir, "chats")] = true, true
		case kindHistory:
			sent[folder.Beside(name)] = true
		}
		exports = append(exports, name)
	}
	for _, name := range chats {
		if len(exports) > 1 && !sent[name] {
			w := whatsApp{source: s, file: name}
			w.sentFiles(func(file string) { //nolint:errcheck // the import of a damaged chat says so
				if file != name && slices.Contains(exports, file) {
					sent[file] = true
				}
			})
		}
	}
	exports = slices.DeleteFunc(exports, func(name string) bool { return sent[name] })
	for _, name := range folders {
		if depth < maxWrappers && len(exports) <= maxListed && !sent[name] && s.ctx.Err() == nil {
			more, err := s.exportsIn(name, depth+1)
			exports, refusal = append(exports, more...), cmp.Or(refusal, err)
		}
	}
	return exports, refusal
}

// packsExport reports whether a zip file contains an export. A nested zip is judged by its name only.
func (s *source) packsExport(name string) bool {
	if named := chatIn(stem(name)) != ""; named || s.isZip() {
		return named
	}
	packed, root, err := (&source{ctx: s.ctx, files: s.files}).unzipped(name)
	if err != nil {
		return false
	}
	defer packed.close()
	exports, _ := packed.exportsIn(root, 0)
	return len(exports) > 0
}

// list returns the sorted paths of the files and folders in dir, omitting hidden and system entries.
func (s *source) list(dir string) (files, folders []string, err error) {
	entries, err := fs.ReadDir(s.files, dir)
	if err != nil {
		return nil, nil, unreadable(s.folderName(dir), err)
	}
	for _, e := range entries {
		switch name := path.Join(dir, e.Name()); {
		case strings.HasPrefix(e.Name(), ".") || e.Name() == "__MACOSX":
		case e.IsDir():
			folders = append(folders, name)
		case e.Type().IsRegular() || s.has(name):
			files = append(files, name)
		}
	}
	return files, folders, nil
}

// kindOf detects the kind of a file from its content.
func (s *source) kindOf(name string) (kind, error) {
	f, err := s.Open(name)
	if err != nil {
		return kindUnknown, err
	}
	defer f.Close()
	text := bufio.NewReaderSize(charset.NewReader(f), sampleBytes)
	sample, err := text.Peek(sampleBytes)
	sample = bytes.TrimSpace(sample)
	inner := bytes.TrimSpace(bytes.TrimPrefix(sample, []byte("[")))
	ending, undated := ending(name), undatedMessage(string(sample))
	switch {
	case beginsLikeWhatsApp(string(sample)):
		return kindWhatsApp, nil
	case bytes.HasPrefix(inner, []byte("{")) || bytes.HasPrefix(inner, []byte("]")):
		return s.kindOfJSON(name)
	case bytes.Contains(sample, []byte(`class="page_wrap"`)):
		return kindUnknown, errTelegramPage
	case forPeople.Match(sample):
		return kindUnknown, errForPeople
	case len(sample) == 0 && errors.Is(err, io.EOF):
		return kindUnknown, chat.Errorf(chat.CodeInvalid, "The file is empty.")
	case undated > 0:
		return kindUnknown, unknownDate(undated)
	case ending != ".txt" && ending != ".html" && ending != ".json":
		return kindUnknown, s.ctx.Err()
	case err != nil && !errors.Is(err, io.EOF):
		return kindUnknown, err
	case ending == ".txt" && chatIn(stem(name)) != "":
		return kindUnknown, unknownDate(1)
	}
	return kindUnknown, nil
}

// kindOfJSON detects the kind of a JSON file from the keys of its first object.
func (s *source) kindOfJSON(name string) (k kind, err error) {
	err = s.readJSON(name, func(j *jsonReader) error {
		inArray, keys := j.next() == '[', map[string]bool{}
		first := func() error {
			err := j.object(func(key string) error {
				switch key {
				case "type", "timestamp", "sender", "message":
					keys[key] = true
				}
				switch {
				case inArray && key == "ts":
					k = kindSlack
				case !inArray && (key == "messages" || key == "chats" || key == "left_chats"):
					k = kindTelegram
				case key == "msg_id" || key == "index" || keys["message"] && (keys["sender"] || keys["type"] && keys["timestamp"]):
					k = kindHistory
				default:
					return j.skip()
				}
				return errStop
			})
			if err != nil {
				return err
			}
			return errStop
		}
		if !inArray {
			return first()
		}
		if err := j.array(first); err != nil {
			return err
		}
		return errNoMessages
	})
	if errors.Is(err, errStop) {
		err = nil
	}
	return k, err
}
