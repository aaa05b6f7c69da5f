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
	pageTimeout     = 5 * time.Second // for the page, including its redirects
	pictureTimeout  = 3 * time.Second
	maxRedirects    = 5
	maxPageBytes    = 1 << 20 // after decompression; the rest of a page is ignored
	maxPictureBytes = 5 << 20
	maxHeaderBytes  = 64 << 10
)

var errNoTitle = errors.New("linkpreview: the page has no title")

// Fetch returns the preview of the page or picture at link. If the page's picture cannot be fetched, the preview has
// none.
func Fetch(ctx context.Context, link string) (*chat.LinkPreview, error) {
	if len(link) > chat.MaxPreviewURL {
		return nil, errors.New("linkpreview: the link is too long")
	}
	got, err := get(ctx, link, pageTimeout)
	if err != nil {
		return nil, err
	}
	if got.isPicture {
		return previewOfPicture(link, got)
	}
	return previewOfPage(ctx, link, got)
}

// previewOfPicture returns the preview of a link that leads directly to a picture. Its title is the file name.
func previewOfPicture(link string, got *response) (*chat.LinkPreview, error) {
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

// previewOfPage builds a preview from a page's Open Graph, Twitter or plain HTML tags, in that order of preference.
func previewOfPage(ctx context.Context, link string, got *response) (*chat.LinkPreview, error) {
	tags := tagsOf(got.text())
	title := tags.text("og:title", "twitter:title", "title")
	description := tags.text("og:description", "twitter:description", "description")
	p := &chat.LinkPreview{
		URL:         link,
		Title:       oneLine(title, chat.MaxPreviewTitle),
		Description: oneLine(description, chat.MaxPreviewDescription),
	}
	if p.Title == "" {
		return nil, errNoTitle
	}
	image := tags.first("og:image", "og:image:url", "og:image:secure_url", "twitter:image", "twitter:image:src")
	if image != "" {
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
	got, err := get(ctx, at.String(), pictureTimeout)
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
func get(ctx context.Context, link string, timeout time.Duration) (*response, error) {
	to, err := weblink.ForBrowser(link)
	if err != nil {
		return nil, fmt.Errorf("linkpreview: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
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
	return readResponse(answer)
}

// readResponse reads the body of a page or a picture up to its size limit. It fails for any other type or status.
func readResponse(answer *http.Response) (*response, error) {
	got := &response{url: answer.Request.URL, contentType: answer.Header.Get("Content-Type")}
	mediaType, _, _ := mime.ParseMediaType(got.contentType) // "" if it is malformed
	got.isPicture = strings.HasPrefix(mediaType, "image/")
	isPage := mediaType == "text/html" || mediaType == "application/xhtml+xml"
	isSupported := isPage || got.isPicture
	if answer.StatusCode != http.StatusOK || !isSupported {
		return nil, fmt.Errorf("linkpreview: %s answers %d with the type %q",
			got.url.Host, answer.StatusCode, mediaType)
	}
	limit := int64(maxPageBytes)
	if got.isPicture {
		limit = maxPictureBytes
	}
	body, err := io.ReadAll(io.LimitReader(answer.Body, limit))
	if err != nil {
		return nil, fmt.Errorf("linkpreview: read from %s: %w", got.url.Host, err)
	}
	got.body = body
	return got, nil
}

// text returns the page in UTF-8. If the HTTP header names no character set, package charset guesses from the first
// kilobyte only. In that case, a page that is valid UTF-8 is taken as such, and any other page is searched for a later
// declaration of its character set.
func (r *response) text() io.Reader {
	encoding, _, certain := charset.DetermineEncoding(r.body, r.contentType)
	if !certain {
		// The size limit may have cut the last character, so the check ends at the last tag.
		lastTagEnd := bytes.LastIndexByte(r.body, '>') + 1
		if utf8.Valid(r.body[:lastTagEnd]) {
			return bytes.NewReader(r.body)
		}
		name := tagsOf(bytes.NewReader(r.body)).charset()
		if declared, _ := charset.Lookup(name); declared != nil {
			encoding = declared
		}
	}
	return encoding.NewDecoder().Reader(bytes.NewReader(r.body))
}

// oneLine collapses the white space in text, and shortens the result to at most limit bytes.
func oneLine(text string, limit int) string {
	const ellipsis = "…"
	text = strings.ToValidUTF8(text, "")
	text = strings.Join(strings.Fields(text), " ")
	if len(text) > limit {
		return markup.Cut(text, limit-len(ellipsis)) + ellipsis
	}
	return text
}
