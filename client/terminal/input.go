package terminal

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/text/charset"
)

// maxLineBytes limits a line of input. A message of chat.MaxTextBytes fits as JSON,
// however it is escaped.
const maxLineBytes = 1 << 20

// input is one parsed line of stdin: a message, a command or an error. For an error, text holds the start of
// the line.
type input struct {
	kind     chat.Kind // as chat.Draft.Kind
	text     string
	replyTo  string // the message that text answers or changes
	clientID string
	written  time.Time
	command  string // with its slash
	meant    string // the known command that matches or resembles command
	argument string
	problem  *chat.Error
	transfer *transfer      // set if the command transfers a file
	exact    bool           // the path in argument came from JSON; do not unquote it
	number   string         // the message number typed for /get
	card     *chat.CardSpec // card to create
	move     *chat.Move
	album    string // album that the file belongs to

	deletesCard bool // deletes a poll or list; set only in an interactive session
}

// quits reports whether the line ends the session.
func (in input) quits() bool { return in.command == "/quit" || in.command == "/exit" }

// parse reads one line, without the \n at its end. ok is false if it is blank.
func parse(line string, jsonMode bool) (in input, ok bool) {
	line = strings.TrimSuffix(line, "\r")
	switch {
	case !utf8.ValidString(line):
		return input{
			text:    quote(line),
			problem: chat.Errorf(chat.CodeInvalid, "A line was not UTF-8 and was not sent."),
		}, true
	case strings.TrimSpace(line) == "":
		return input{}, false
	case strings.HasPrefix(line, "//"):
		return input{text: line[1:]}, true
	case strings.HasPrefix(line, "/"):
		name, argument, _ := strings.Cut(line[1:], " ")
		return input{command: "/" + name, meant: intended("/" + name), argument: strings.TrimSpace(argument)}, true
	case jsonMode && array.MatchString(line):
		return input{text: quote(line), problem: chat.Errorf(chat.CodeInvalid,
			"The line was not sent, because JSON arrays are not supported.").
			WithHint("Write each object on its own line, for example with jq -c '.[]'.")}, true
	case jsonMode && strings.HasPrefix(line, "{"):
		return parseObject(line), true
	}
	if in, ok := misspelledRoomSwitch(line); ok {
		return in, true
	}
	return input{text: line}, true
}

// parseObject converts a JSON object into a message or a command. If the line is invalid, the result has a problem.
func parseObject(line string) input {
	var said struct {
		jsonline.Said
		File string `json:"file"` // a path
		Get  string `json:"get"`  // the id of a message, whose file is written to the path To
		Hide string `json:"hide"` // the id of a message to delete on this node only

		Voice        any    `json:"voice"`  // a path; other values are fields of the program that wrote the line
		Cancel       string `json:"cancel"` // the id of a message whose download to cancel
		KeepMetadata bool   `json:"keep_metadata"`
	}
	if err := json.Unmarshal([]byte(line), &said); err != nil {
		return input{
			text: quote(line),
			problem: chat.Errorf(chat.CodeInvalid, "A line that begins with { is not valid JSON and was not sent.").
				WithHint(`Write {"text":"…","client_id":"…"}, or begin the message with another character.`),
		}
	}
	if bad, ok := errors.AsType[*chat.Error](charset.CheckJSON([]byte(line))); ok {
		in := notText(line, bad)
		in.clientID = said.ClientID
		return in
	}
	if in, ok := parseCard(line, &said.Said); ok {
		return in
	}
	voice, _ := said.Voice.(string)
	actions := []string{
		voice, said.Hide, said.Forward, said.File, said.Cancel, said.Get,
		said.Edit, said.Delete, said.React, said.Pin,
	}
	switch {
	case len(slices.DeleteFunc(actions, func(id string) bool { return id == "" })) > 1:
		return input{
			text:     quote(line),
			clientID: said.ClientID,
			problem: chat.Errorf(chat.CodeInvalid, "A JSON line contains more than one action, so it was ignored.").
				WithHint("Put each action on a separate line."),
		}
	case said.Hide != "":
		return input{command: "/hide", argument: said.Hide, clientID: said.ClientID}
	case said.Forward != "":
		return input{
			command:  "/forward",
			argument: said.Forward + " " + said.To,
			text:     said.Text,
			clientID: said.ClientID,
		}
	case said.File != "":
		command := "/file"
		if said.KeepMetadata {
			command = "/original"
		}
		return input{
			command:  command,
			argument: said.File,
			exact:    true,
			album:    said.Album,
			text:     said.Text,
			replyTo:  said.ReplyTo,
			clientID: said.ClientID,
		}
	case voice != "":
		return input{
			command:  "/voice",
			argument: voice,
			exact:    true,
			text:     said.Text,
			replyTo:  said.ReplyTo,
			clientID: said.ClientID,
		}
	case said.Cancel != "":
		return input{command: "/cancel", argument: said.Cancel, clientID: said.ClientID}
	case said.Get != "":
		return input{
			command:  "/get",
			argument: strings.TrimSpace(said.Get + " " + said.To),
			exact:    true,
			clientID: said.ClientID,
		}
	}
	d := said.Draft()
	if strings.TrimSpace(d.Text) == "" && d.Kind != chat.KindDeleted && !d.Kind.Pins() {
		return input{
			text:     quote(line),
			problem:  chat.Errorf(chat.CodeInvalid, "A JSON line has no text and was not sent."),
			clientID: said.ClientID,
		}
	}
	return input{kind: d.Kind, text: d.Text, replyTo: d.ReplyTo, clientID: d.ClientID}
}

// readLines reads the lines of r until its end, then closes lines. It notices the end of
// ctx only between two lines: nothing can interrupt a read of stdin.
func readLines(ctx context.Context, r io.Reader, jsonMode bool, lines chan<- input) {
	defer close(lines)
	text := charset.NewLines(r, maxLineBytes)
	o := jsonJoiner{jsonMode: jsonMode, send: func(in input) {
		select {
		case lines <- in:
		case <-ctx.Done():
		}
	}}
	defer o.flush()
	for ctx.Err() == nil {
		line, err := o.next(text)
		switch bad, isBad := errors.AsType[*chat.Error](err); {
		case err == nil:
			o.add(line, nil)
		case errors.Is(err, io.EOF):
			return
		case errors.Is(err, bufio.ErrTooLong):
			o.add(line, &input{
				text:    quote(line),
				problem: chat.Errorf(chat.CodeInvalid, "A line longer than %d bytes was not sent.", maxLineBytes),
			})
		case isBad:
			o.add(line, new(notText(line+"…", bad)))
		default: // the line may be cut short
			o.add("", &input{
				text:    "…",
				problem: chat.Errorf(chat.CodeDisk, "The rest of the input cannot be read: %v.", err),
			})
			return
		}
	}
}

// notText returns the error input for a line that is not valid Unicode.
func notText(line string, why *chat.Error) input {
	return input{
		text:    quote(line),
		problem: chat.Errorf(chat.CodeInvalid, "%s The line was not sent.", why.Message).WithHint("%s", why.Hint),
	}
}
