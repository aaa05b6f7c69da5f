package minutes

import (
	"slices"
	"strings"
)

// This file has the functions that put the optional pieces of a sentence together.

// when returns text if the condition holds, and otherwise "".
func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// either returns the first text if the condition holds, and otherwise the second.
func either(condition bool, ifTrue, ifFalse string) string {
	if condition {
		return ifTrue
	}
	return ifFalse
}

// notes joins the non-empty texts with a middle dot.
func notes(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " · ")
}

// sentences joins the non-empty texts with a space.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

// annotated returns a name, followed by the non-empty details in brackets.
func annotated(name string, details ...string) string {
	text := notes(details...)
	return name + when(text != "", " ("+text+")")
}

// joined separates names by commas, or by semicolons if a name such as "Silva, Ana" contains a comma.
func joined(names []string) string {
	if slices.ContainsFunc(names, func(name string) bool { return strings.Contains(name, ", ") }) {
		return strings.Join(names, "; ")
	}
	return strings.Join(names, ", ")
}

// quoted puts text in quotation marks. It drops a final full stop, because the sentence around the quotation has its own.
func quoted(text string) string {
	if !strings.HasSuffix(text, "..") {
		text = strings.TrimSuffix(text, ".")
	}
	return "“" + text + "”"
}
