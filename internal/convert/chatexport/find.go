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
	maxFolderDepth = 3        // folder depth searched for an export
	maxListed      = 10       // exports listed in an error message
	sampleBytes    = 16 << 10 // prefix of a file used to detect its kind
)

const formatsHint = "Supported formats: WhatsApp's text export, Telegram's result.json, Slack's export, Tertulia's " +
	"json or jsonl, and the JSON histories of Tertulia's predecessors."

// readableExport recognizes Tertulia's human-readable exports, by the day heading of the text format or the CSS of
// the HTML format.
var readableExport = regexp.MustCompile(`UTC([+-]\d\d:\d\d)?\)\n\d\d:\d\d  |color-scheme: light dark; --ground:`)

var (
	errUnknown = chat.Errorf(chat.CodeInvalid,
		"This is not a chat export in a supported format.").WithHint(formatsHint)
	errTelegramHTML = chat.Errorf(chat.CodeInvalid,
		"Telegram's HTML export cannot be imported. Export the chat again in JSON format.").WithHint(formatsHint)
	errReadableExport = chat.Errorf(chat.CodeInvalid,
		"Tertulia's text and HTML exports cannot be imported. Export the history again as json.").WithHint(formatsHint)
)

// find returns the kind and path of the export at name, which is a file or a folder to search.
func (s *source) find(name string) (kind, string, error) {
	if s.has(name) {
		k, err := s.kindOf(name)
		return k, name, err
	}
	exports, reason := s.exportsIn(name, 0)
	if len(exports) == 0 || s.ctx.Err() != nil {
		return kindUnknown, "", cmp.Or(s.ctx.Err(), reason)
	}
	if len(exports) > 1 {
		return kindUnknown, "", s.severalExports(exports)
	}
	export := exports[0]
	if !s.has(export) { // only Slack's export is a folder
		return kindSlack, export, nil
	}
	if s.isZip() && extension(export) == ".zip" { // a zip inside a zip
		return kindUnknown, "", errUnknown.WithHint(unpackHint)
	}
	_, name, err := s.unzipped(export)
	if err != nil {
		return kindUnknown, "", err
	}
	return s.find(name)
}

// severalExports returns the error that asks the user to choose one of the exports. It may modify the slice.
func (s *source) severalExports(exports []string) error {
	if exports[0] == "." {
		exports[0] = s.name
	}
	if len(exports) > maxListed {
		exports = append(exports[:maxListed], "…")
	}
	return chat.Errorf(chat.CodeInvalid, "Several exports were found: %s.", strings.Join(exports, ", ")).
		WithHint("Import one file at a time.")
}

func (s *source) isZip() bool {
	_, ok := s.files.(*zip.Reader)
	return ok
}

// extension returns the extension of a file name in lower case, with its dot.
func extension(name string) string { return strings.ToLower(path.Ext(name)) }

// exportsIn searches dir recursively for export files and Slack folders, ignoring files that are attachments
// of another export. If it finds none, reason may explain why.
func (s *source) exportsIn(dir string, depth int) (exports []string, reason error) {
	files, folders, err := s.list(dir)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(files, s.isSlackDay) {
		return []string{dir}, nil
	}

	scan := folderScan{source: s, dir: dir, attachments: map[string]bool{}}
	folderCount := len(folders)
	folders = slices.DeleteFunc(folders, s.isSlackChannel)
	scan.isSlackWorkspace = len(folders) < folderCount
	if scan.isSlackWorkspace {
		scan.exports = []string{dir}
		scan.attachments[path.Join(dir, "__uploads")] = true
	}
	for _, name := range files {
		scan.addFile(name)
	}
	scan.dropAttachments()
	if depth < maxFolderDepth {
		for _, name := range folders {
			scan.addFolder(name, depth+1)
		}
	}
	return scan.exports, scan.reason
}

// folderScan collects the exports in one folder.
type folderScan struct {
	source           *source
	dir              string
	isSlackWorkspace bool // dir contains the folders of Slack conversations

	exports       []string
	whatsAppChats []string        // the subset of exports that are WhatsApp chats
	attachments   map[string]bool // files and folders that belong to one of the exports
	reason        error           // why something that looks like an export cannot be imported
}

// addFile adds the file to the exports if it is one, and notes the folders that hold its attachments.
func (f *folderScan) addFile(name string) {
	k := kindUnknown
	var err error
	switch extension(name) {
	case ".txt", ".json", ".jsonl", ".html":
		k, err = f.source.kindOf(name)
	case ".zip":
		if f.source.zipHasExport(name) {
			f.exports = append(f.exports, name)
		}
	}
	switch k {
	case kindUnknown:
		if errors.Is(err, errTelegramHTML) || isNamedLikeExport(name) {
			f.reason = cmp.Or(err, f.reason)
		}
		return
	case kindSlack:
		if f.isSlackWorkspace { // a metadata file of the workspace
			return
		}
	case kindWhatsApp:
		f.whatsAppChats = append(f.whatsAppChats, name)
	case kindTelegram:
		f.attachments[path.Join(f.dir, "files")] = true
		f.attachments[path.Join(f.dir, "chats")] = true
	case kindHistory:
		f.attachments[folder.Beside(name)] = true
	}
	f.exports = append(f.exports, name)
}

// dropAttachments removes the exports that are only attachments of another export. WhatsApp stores attachments next
// to the chat, so the chats must be read to find them.
func (f *folderScan) dropAttachments() {
	for _, name := range f.whatsAppChats {
		if len(f.exports) <= 1 || f.attachments[name] {
			continue
		}
		w := whatsApp{source: f.source, file: name}
		w.attachedFiles(func(file string) { //nolint:errcheck // importing a damaged chat reports the error
			if file != name && slices.Contains(f.exports, file) {
				f.attachments[file] = true
			}
		})
	}
	f.exports = slices.DeleteFunc(f.exports, func(name string) bool { return f.attachments[name] })
}

// addFolder adds the exports in a subfolder, unless it holds attachments or the search can stop.
func (f *folderScan) addFolder(name string, depth int) {
	canStop := len(f.exports) > maxListed || f.source.ctx.Err() != nil
	if canStop || f.attachments[name] {
		return
	}
	exports, reason := f.source.exportsIn(name, depth)
	f.exports = append(f.exports, exports...)
	f.reason = cmp.Or(f.reason, reason)
}

// isNamedLikeExport reports whether a file has a name that WhatsApp or Telegram gives to its exports.
func isNamedLikeExport(name string) bool {
	base := path.Base(name)
	return base == "result.json" || base == "_chat.txt" || isNamedLikeWhatsAppChat(name)
}

// isNamedLikeWhatsAppChat reports whether a file has a name such as "WhatsApp Chat with Ana.txt".
func isNamedLikeWhatsAppChat(name string) bool {
	return extension(name) == ".txt" && chatNameIn(stem(name)) != ""
}

// zipHasExport reports whether a zip file contains an export. A nested zip is judged by its name only.
func (s *source) zipHasExport(name string) bool {
	if chatNameIn(stem(name)) != "" {
		return true
	}
	if s.isZip() {
		return false
	}
	inner := &source{ctx: s.ctx, files: s.files} // unzipped changes its receiver, and s must keep its root
	inner, root, err := inner.unzipped(name)
	if err != nil {
		return false
	}
	defer inner.close()
	exports, _ := inner.exportsIn(root, 0)
	return len(exports) > 0
}

// list returns the sorted paths of the files and folders in dir, omitting hidden and system entries.
func (s *source) list(dir string) (files, folders []string, err error) {
	entries, err := fs.ReadDir(s.files, dir)
	if err != nil {
		return nil, nil, unreadable(s.folderName(dir), err)
	}
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), ".") || e.Name() == "__MACOSX" {
			continue
		}
		name := path.Join(dir, e.Name())
		switch {
		case e.IsDir():
			folders = append(folders, name)
		case e.Type().IsRegular() || s.has(name): // has follows symbolic links
			files = append(files, name)
		}
	}
	return files, folders, nil
}

// kindOf detects the kind of a file from its content. With kindUnknown, the error explains why the file cannot be
// imported, if a reason is known.
func (s *source) kindOf(name string) (kind, error) {
	f, err := s.Open(name)
	if err != nil {
		return kindUnknown, err
	}
	defer f.Close()
	text := bufio.NewReaderSize(charset.NewReader(f), sampleBytes)
	sample, readErr := text.Peek(sampleBytes)
	sample = bytes.TrimSpace(sample)
	switch {
	case beginsLikeWhatsApp(string(sample)):
		return kindWhatsApp, nil
	case beginsLikeJSON(sample):
		return s.kindOfJSON(name)
	}
	return kindUnknown, s.whyUnknown(name, sample, readErr)
}

// beginsLikeJSON reports whether sample begins with an object, an array of objects or an empty array.
func beginsLikeJSON(sample []byte) bool {
	inner := bytes.TrimSpace(bytes.TrimPrefix(sample, []byte("[")))
	return bytes.HasPrefix(inner, []byte("{")) || bytes.HasPrefix(inner, []byte("]"))
}

// whyUnknown returns the most specific error for a file of no known kind, or nil if there is none. sample is the
// start of the file, and readErr is the error of reading it.
func (s *source) whyUnknown(name string, sample []byte, readErr error) error {
	undatedLine := undatedMessage(string(sample))
	isTextFile := slices.Contains([]string{".txt", ".html", ".json"}, extension(name))
	switch {
	case bytes.Contains(sample, []byte(`class="page_wrap"`)):
		return errTelegramHTML
	case readableExport.Match(sample):
		return errReadableExport
	case len(sample) == 0 && errors.Is(readErr, io.EOF):
		return chat.Errorf(chat.CodeInvalid, "The file is empty.")
	case undatedLine > 0:
		return unknownDate(undatedLine)
	case !isTextFile:
		return s.ctx.Err() // an error about the encoding would be misleading for a binary file
	case readErr != nil && !errors.Is(readErr, io.EOF):
		return readErr
	case isNamedLikeWhatsAppChat(name):
		return unknownDate(1)
	}
	return nil
}

// kindOfJSON detects the kind of a JSON file from the keys of its first object.
func (s *source) kindOfJSON(name string) (k kind, err error) {
	err = s.readJSON(name, func(j *jsonReader) error {
		inArray := j.peek() == '['
		readFirstObject := func() error {
			var objectErr error
			k, objectErr = kindOfObject(j, inArray)
			return cmp.Or(objectErr, errStop)
		}
		if !inArray {
			return readFirstObject()
		}
		if err := j.array(readFirstObject); err != nil {
			return err
		}
		return errNoMessages // the array is empty
	})
	if errors.Is(err, errStop) {
		err = nil
	}
	return k, err
}

// kindOfObject reads the next object until its keys identify the kind of the export, and then returns that kind
// with errStop. inArray says whether the object is an element of a top-level array.
func kindOfObject(j *jsonReader, inArray bool) (k kind, err error) {
	seen := map[string]bool{}
	err = j.object(func(key string) error {
		switch key {
		case "type", "timestamp", "sender", "message":
			seen[key] = true
		}
		isTelegramKey := key == "messages" || key == "chats" || key == "left_chats"
		isHistoryKey := key == "msg_id" || key == "index"
		hasTypeAndTime := seen["type"] && seen["timestamp"]
		hasHistoryFields := seen["message"] && (seen["sender"] || hasTypeAndTime)
		switch {
		case inArray && key == "ts":
			k = kindSlack
		case !inArray && isTelegramKey:
			k = kindTelegram
		case isHistoryKey || hasHistoryFields:
			k = kindHistory
		default:
			return j.skip()
		}
		return errStop
	})
	return k, err
}
