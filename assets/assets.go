// Package assets holds the artwork that is built into the program.
package assets

import _ "embed"

// IconSVG is the program's icon: people around a table, inside a speech balloon.
//
//go:embed icon.svg
var IconSVG []byte

// MutedSVG is the monochrome icon for a muted room.
//
//go:embed muted.svg
var MutedSVG []byte

// VerifiedSVG is the monochrome icon for a person whose identity was verified by comparing codes.
//
//go:embed verified.svg
var VerifiedSVG []byte

// Embedded fonts, generated and documented by fonts/make.py.
var (
	//go:embed fonts/text.ttf
	TextFont []byte
	//go:embed fonts/text-bold.ttf
	BoldFont []byte
	//go:embed fonts/emoji.ttf
	EmojiFont []byte
)
