// Package page has the page for phones: its source in src, its bundle, and the handler that serves it.
package page

import (
	"io"
	"net/http"

	"tertulia/internal/locale/phrase"
)

// Path returns where the page is. It changes with the page's code, so browsers may keep the page for good.
func Path() string { return "/" }

// Handler serves the page.
func Handler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, phrase.PageScan) })
}
