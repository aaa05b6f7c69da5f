package lab

import (
	_ "embed" // for catalog.toml

	"github.com/BurntSushi/toml"
)

//go:embed catalog.toml
var catalogFile string

// Lesson is a question, a scene that answers it, and a task.
type Lesson struct {
	Name     string `json:"name"`
	Rule     string `json:"rule"` // the rule that the scene depends on
	Title    string `json:"title"`
	Question string `json:"question"`
	Task     string `json:"task"`
	Answer   string `json:"answer"`
	Scene    string `json:"scene"`
}

// Rule is a rule of the protocol that can be switched off.
type Rule struct {
	Name     string `json:"name"`
	Ordering string `json:"ordering,omitempty"` // set if the rule matters in only one order
	Title    string `json:"title"`              // what the nodes do instead
	About    string `json:"about"`
	Mutant   string `json:"-"` // its name in package mutant, if that differs
}

// Catalog holds the teaching material, in English. The page translates it.
type Catalog struct {
	Lessons    []Lesson          `json:"lessons"`
	Rules      []Rule            `json:"rules"`
	Invariants map[string]string `json:"invariants"` // what the common invariants promise, by name
}

// Load parses the built-in catalog.
func Load() Catalog {
	var c Catalog
	if _, err := toml.Decode(catalogFile, &c); err != nil {
		panic(err) // the file is part of the program
	}
	return c
}
