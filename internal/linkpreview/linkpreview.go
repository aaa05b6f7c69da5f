// Package linkpreview fetches a web page and summarizes it as a link preview. It connects only to ports 80 and 443 of
// public addresses, because a pasted link must not make this computer send requests into its own network.
package linkpreview

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"
	"unicode/utf8"

	"golang.org/x/net/html/charset"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/chat/weblink"
	"tertulia/internal/text/markup"
)

// Limits of one preview.
const (
	pageWait        = 5 * time.Second // for the page, including its redirects
	pictureWait     = 3 * time.Second
	maxRedirects    = 5
	maxPageBytes    = 1 << 20 // after decompression; the rest of a page is ignored
	maxPictureBytes = 5 << 20
	maxHeaderBytes  = 64 << 10
)

var errNoTitle = errors.New("linkpreview: the page has no title")

// Fetch returns the preview of the page or picture at link. If the page's picture cannot be fetched, the preview has none.
func Fetch(ctx context.Context, link string) (*chat.LinkPreview, error) {
	if len(link) > chat.MaxPreviewURL {
		return nil, errors.New("linkpreview: the link is too long")
	}
	got, err := get(ctx, link, pageWait)
	if err != nil {
		return nil, err
	}
	if got.isPicture {
		jpeg, err := picture.Portrait(bytes.NewReader(got.body))
		if err != nil {
			return nil, fmt.Errorf("linkpreview: read the picture: %w", err)
		}
		return &chat.LinkPreview{
			URL:     link,
			Title:   oneLine(path.Base(got.url.Path), chat.MaxPreviewTitle),
			Picture: jpeg,
		}, nil
	}
	tags := tagsOf(got.text())
	p := &chat.LinkPreview{
		URL:         link,
		Title:       oneLine(tags.text("og:title", "twitter:title", "title"), chat.MaxPreviewTitle),
		Description: oneLine(tags.text("og:description", "twitter:description", "description"), chat.MaxPreviewDescription),
	}
	if p.Title == "" {
		return nil, errNoTitle
	}
	if image := tags.first("og:image", "og:image:url", "og:image:secure_url", "twitter:image", "twitter:image:src"); image != "" {
		p.Picture = thumbnail(ctx, got.url, image)
	}
	return p, nil
}

// thumbnail returns a small JPEG of the picture that a page refers to, or nil.
func thumbnail(ctx context.Context, page *url.URL, ref string) []byte {
	at, err := page.Parse(ref)
	if err != nil {
		return nil
	}
	got, err := get(ctx, at.String(), pictureWait)
	if err != nil {
		return nil
	}
	jpeg, _ := picture.Portrait(bytes.NewReader(got.body)) // nil if it is no picture
	return jpeg
}

// response is a page or a picture.
type response struct {
	url         *url.URL // after redirects
	contentType string
	isPicture   bool
	body        []byte
}

// get fetches a page or a picture. It does not read the body of anything else.
func get(ctx context.Context, link string, wait time.Duration) (*response, error) {
	to, err := weblink.ForBrowser(link)
	if err != nil {
		return nil, fmt.Errorf("linkpreview: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, to.String(), http.NoBody)
	if err != nil {
		return nil, fmt.Errorf("linkpreview: %w", err)
	}
	request.Header.Set("User-Agent", "Tertulia link preview bot") // some sites give their tags only to bots
	request.Header.Set("Accept", "text/html, application/xhtml+xml, image/jpeg, image/png, image/webp, image/gif")
	answer, err := client.Do(request)
	if err != nil {
		return nil, fmt.Errorf("linkpreview: %w", err)
	}
	defer answer.Body.Close()
	got := &response{url: answer.Request.URL, contentType: answer.Header.Get("Content-Type")}
	mediaType, _, _ := mime.ParseMediaType(got.contentType) // "" if it is malformed
	limit := int64(maxPageBytes)
	got.isPicture = strings.HasPrefix(mediaType, "image/")
	if got.isPicture {
		limit = maxPictureBytes
	}
	if answer.StatusCode != http.StatusOK || !got.isPicture && mediaType != "text/html" && mediaType != "application/xhtml+xml" {
		return nil, fmt.Errorf("linkpreview: %s answers %d with the type %q", got.url.Host, answer.StatusCode, mediaType)
	}
	got.body, err = io.ReadAll(io.LimitReader(answer.Body, limit))
	if err != nil {
		return nil, fmt.Errorf("linkpreview: read from %s: %w", got.url.Host, err)
	}
	return got, nil
}

// text returns the page in UTF-8. The library examines only the first kilobyte of a page whose header names no character
// set, so a page that is valid UTF-8 as a whole is taken as such, and any other is searched for a later declaration.
func (r *response) text() io.Reader {
	encoding, _, certain := charset.DetermineEncoding(r.body, r.contentType)
	if !certain && utf8.Valid(r.body[:bytes.LastIndexByte(r.body, '>')+1]) { // the limit may have cut the last character
		return bytes.NewReader(r.body)
	}
	if !certain {
		if declared, _ := charset.Lookup(tagsOf(bytes.NewReader(r.body)).charset()); declared != nil {
			encoding = declared
		}
	}
	return encoding.NewDecoder().Reader(bytes.NewReader(r.body))
}

// oneLine collapses the white space in text, and shortens the result to at most limit bytes.
func oneLine(text string, limit int) string {
	const ellipsis = "…"
	text = strings.Join(strings.Fields(strings.ToValidUTF8(text, "")), " ")
	if len(text) > limit {
		return markup.Cut(text, limit-len(ellipsis)) + ellipsis
	}
	return text
}
