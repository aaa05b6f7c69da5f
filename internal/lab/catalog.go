package lab

import (
	_ "embed" // for catalog.toml

	"github.com/BurntSushi/toml"
)

//go:embed catalog.toml
var catalogFile string

// Text is a text by language: "en" or "pt-BR".
type Text map[string]string

// Lesson is a question, a scene that answers it, and a task.
type Lesson struct {
	Name     string `json:"name"`
	Rule     string `json:"rule"` // the rule that the scene depends on
	Title    Text   `json:"title"`
	Question Text   `json:"question"`
	Task     Text   `json:"task"`
	Answer   Text   `json:"answer"`
	Scene    string `json:"scene"`
}

// Rule is a rule of the protocol that can be switched off.
type Rule struct {
	Name     string `json:"name"`
	Ordering string `json:"ordering,omitempty"` // set if the rule matters in only one order
	Title    Text   `json:"title"`              // what the nodes do instead
	About    Text   `json:"about"`
	Mutant   string `json:"-"` // its name in package mutant, if that differs
}

// Catalog holds the teaching material.
type Catalog struct {
	Lessons    []Lesson        `json:"lessons"`
	Rules      []Rule          `json:"rules"`
	Invariants map[string]Text `json:"invariants"` // what the common invariants promise, by name
}

// Load parses the built-in catalog.
func Load() Catalog {
	var c Catalog
	if _, err := toml.Decode(catalogFile, &c); err != nil {
		panic(err) // the file is part of the program
	}
	return c
}
