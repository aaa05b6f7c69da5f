// Protocolgen prints the TypeScript types of the messages between a page and a node. It reads them, with their comments,
// from the Go source below the working directory, which must be the root of the module. `make generate` runs it.
//
// It starts at the types in roots, and follows their fields. A struct becomes an interface, and a string type with
// constants becomes a union. The tag `ts:"TYPE"` replaces the type of a field, and `tsoptional:"true"` marks a field that
// the node always sends, but that the page omits from values of its own.
package main

import (
	"fmt"
	"os"
)

// roots are the types that are sent as whole messages, or as elements of a list of mixed types.
var roots = []string{"web.greeting", "web.enter", "web.transfer", "web.call", "web.frame", "view.Row"}

// folders holds the source of each package that the messages refer to.
var folders = map[string]string{
	"action":   "internal/view/action",
	"cardview": "internal/view/cardview",
	"chat":     "chat",
	"view":     "internal/web/view",
	"web":      "internal/web",
}

// renamed holds the TypeScript names that are not simply the capitalized Go names. All types share one module.
var renamed = map[string]string{
	"cardview.Item":   "CardItem",
	"cardview.View":   "Card",
	"view.Choice":     "MenuItem",
	"view.File":       "Attachment",
	"view.Update":     "View",
	"web.call":        "CallFields",
	"web.file":        "FileStart",
	"web.greeting":    "Hello",
	"web.otherServer": "Server",
}

// replaced holds the TypeScript for the Go types whose declaration does not describe their JSON.
var replaced = map[string]string{
	"chat.Action":   "string", // these three sets grow with the node's version
	"chat.CardType": "string",
	"chat.Code":     "string",
	"chat.Majority": "string",
	"chat.Weight":   "number",
	"time.Time":     "string",
}

// sentUntagged lists the types without JSON tags that the node sends, so their fields have the Go names. The node only
// decodes the other untagged types, for which the case of a name does not matter.
var sentUntagged = map[string]bool{"chat.LinkPreview": true}

func main() {
	text, err := generate()
	if err == nil {
		_, err = os.Stdout.WriteString(text)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "protocolgen:", err)
		os.Exit(1)
	}
}

func generate() (string, error) {
	types := declarations{}
	for name, folder := range folders {
		if err := types.addFolder(name, folder); err != nil {
			return "", err
		}
	}
	return translate(types, roots)
}
