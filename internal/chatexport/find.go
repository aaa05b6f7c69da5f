package chatexport

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/charset"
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
	maxWrappers = 3        // folders around an export
	sampleBytes = 16 << 10 // of a file's beginning, which tell its kind
)

const formatsHint = "These can be imported: WhatsApp's text export, Telegram Desktop's result.json and Slack's export, each also as a folder or a zip; " +
	"Tertulia's exports as json or jsonl; and the JSON history of the two older programs."

var (
	errUnknown      = chat.Errorf(chat.CodeInvalid, "This is not an export that can be imported.").WithHint(formatsHint)
	errTelegramPage = chat.Errorf(chat.CodeInvalid, "This is Telegram's export as HTML. Export the chat again, with JSON as the format.").WithHint(formatsHint)
	errForPeople    = chat.Errorf(chat.CodeInvalid, "This is a text or a page for people to read. If Tertulia made it, export the history again as json.").WithHint(formatsHint)
)

// find returns the export that a file is or that a folder has, and its name.
func (s *source) find(name string, depth int) (kind, string, error) {
	if s.has(name) {
		k, err := s.kindOf(name)
		return k, name, err
	}
	files, folders, err := s.list(name)
	if err != nil {
		return kindUnknown, "", err
	}
	for _, known := range []string{"result.json", "_chat.txt"} {
		if file := path.Join(name, known); slices.Contains(files, file) {
			return s.find(file, depth)
		}
	}
	if slices.ContainsFunc(files, s.isSlackDay) || slices.ContainsFunc(folders, s.isSlackChannel) {
		return kindSlack, name, nil
	}
	exports, refusal := s.exportsAmong(files)
	switch {
	case len(exports) == 1:
		return s.find(exports[0], depth)
	case len(exports) > 1:
		return kindUnknown, "", chat.Errorf(chat.CodeInvalid, "There are several exports here, such as %s and %s.", exports[0], exports[1]).WithHint("Import one file at a time.")
	case refusal == nil && len(folders) == 1 && depth < maxWrappers:
		return s.find(folders[0], depth+1)
	}
	return kindUnknown, "", refusal
}

// list returns the paths of what a folder has, sorted, without what systems hide there.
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

// exportsAmong returns the files that are exports. If there is none, refusal may say why.
func (s *source) exportsAmong(files []string) (exports []string, refusal error) {
	var named []string // as WhatsApp does; the others may be files that were sent in that chat
	for _, name := range files {
		if !slices.Contains([]string{".txt", ".json", ".jsonl", ".html"}, strings.ToLower(path.Ext(name))) {
			continue
		}
		k, err := s.kindOf(name)
		if errors.Is(err, errTelegramPage) {
			refusal = err
		}
		if k != kindUnknown {
			exports = append(exports, name)
		}
		if k == kindWhatsApp && chatIn(stem(name)) != "" {
			named = append(named, name)
		}
	}
	if len(named) > 0 {
		return named, nil
	}
	return exports, refusal
}

// kindOf tells the kind of a file by its content.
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
	ending := strings.ToLower(path.Ext(name))
	switch {
	case beginsLikeWhatsApp(string(sample)):
		return kindWhatsApp, nil
	case bytes.HasPrefix(inner, []byte("{")) || bytes.HasPrefix(inner, []byte("]")):
		return s.kindOfJSON(name)
	case bytes.Contains(sample, []byte(`class="page_wrap"`)):
		return kindUnknown, errTelegramPage
	case len(sample) == 0 && errors.Is(err, io.EOF):
		return kindUnknown, chat.Errorf(chat.CodeInvalid, "The file is empty.")
	case ending != ".txt" && ending != ".html" && ending != ".json":
		return kindUnknown, s.ctx.Err()
	case err != nil && !errors.Is(err, io.EOF):
		return kindUnknown, err
	case ending != ".json":
		return kindUnknown, errForPeople
	}
	return kindUnknown, nil
}

// kindOfJSON tells the kind of a file by the keys of its first object.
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
				return errEnough
			})
			if err != nil {
				return err
			}
			return errEnough
		}
		if !inArray {
			return first()
		}
		if err := j.array(first); err != nil {
			return err
		}
		return errNoMessages
	})
	if errors.Is(err, errEnough) {
		err = nil
	}
	return k, err
}
