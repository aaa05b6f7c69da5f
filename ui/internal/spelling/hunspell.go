package spelling

import (
	"runtime"
	"strings"
	"sync"
	"unsafe"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
)

// api holds the functions of hunspell.h. Its mutex serializes all calls, because Hunspell's dictionaries share
// unprotected global tables.
type api struct {
	sync.Mutex
	create   func(aff, dic string) uintptr
	destroy  func(handle uintptr)
	encoding func(handle uintptr) string
	spell    func(handle uintptr, word string) int32
	suggest  func(handle uintptr, list ***byte, word string) int32
	freeList func(handle uintptr, list ***byte, n int32)
}

// library returns nil if Hunspell is not installed.
var library = sync.OnceValue(loadLibrary)

// HasLibrary reports whether the Hunspell library is installed.
func HasLibrary() bool { return library() != nil }

// hunspell is a loaded dictionary.
type hunspell struct {
	Dictionary
	handle  uintptr
	charset encoding.Encoding // of the words that Hunspell takes and returns
}

// open loads an installed dictionary. The library must be installed too.
func open(d Dictionary) *hunspell {
	lib := library()
	lib.Lock()
	defer lib.Unlock()
	h := &hunspell{Dictionary: d, handle: lib.create(d.path+".aff", d.path+".dic")}
	h.charset = charsetNamed(lib.encoding(h.handle))
	runtime.AddCleanup(h, func(handle uintptr) {
		lib.Lock()
		defer lib.Unlock()
		lib.destroy(handle)
	}, h.handle)
	return h
}

// charsetNamed returns the encoding that an affix file names, such as "ISO8859-2". The default is UTF-8.
func charsetNamed(name string) encoding.Encoding {
	plain := strings.NewReplacer("microsoft-cp", "Windows", " ", "", "-", "").Replace
	for _, e := range charmap.All {
		if c, ok := e.(*charmap.Charmap); ok && strings.EqualFold(plain(c.String()), plain(name)) {
			return c
		}
	}
	return encoding.Nop
}

func (h *hunspell) has(word string) bool {
	lib := library()
	lib.Lock()
	defer lib.Unlock() // the cleanup needs the lock too, so it cannot free the handle during a call
	word, err := h.charset.NewEncoder().String(word)
	return err == nil && lib.spell(h.handle, word) != 0
}

func (h *hunspell) suggest(word string) (words []string) {
	lib := library()
	lib.Lock()
	defer lib.Unlock()
	word, err := h.charset.NewEncoder().String(word)
	if err != nil {
		return nil
	}
	var list **byte
	n := lib.suggest(h.handle, &list, word)
	defer lib.freeList(h.handle, &list, n)
	for _, p := range unsafe.Slice(list, n) {
		if s, err := h.charset.NewDecoder().String(goString(p)); err == nil {
			words = append(words, s)
		}
	}
	return words
}

// goString copies a C string.
func goString(p *byte) string {
	n := 0
	for *(*byte)(unsafe.Add(unsafe.Pointer(p), n)) != 0 {
		n++
	}
	return string(unsafe.Slice(p, n))
}
