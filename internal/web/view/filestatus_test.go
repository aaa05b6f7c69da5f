package view

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/rowview"
)

func TestPhoneAttributesDownloadProgressToHostComputer(t *testing.T) {
	const size, here = 30_000_000, 2_000_000
	lang := locale.English
	for want, f := range map[string]chat.File{
		" · the computer that serves this page has " + lang.FileSize(here) + " so far": {State: chat.FileComing, Arriving: true, Here: here},
		" · the computer that serves this page could not download it":                  {State: chat.FileFailed, Failure: chat.FileDiskFull},
		" · waiting for a copy": {State: chat.FileComing},
		"":                      {State: chat.FileElsewhere},
	} {
		f.Size = size
		if got := (&Screen{Lang: lang}).fileOf(&f).Status; got != lang.FileSize(size)+want {
			t.Errorf("a phone shows %q, want the size and %q", got, want)
		}
		if got := (&Screen{Lang: lang, Mine: true, Local: true}).fileOf(&f).Status; got != rowview.FileStatus(lang, &f) {
			t.Errorf("the page on the computer itself shows %q", got)
		}
	}
}
