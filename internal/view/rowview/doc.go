// Package rowview turns messages into the rows of a message list, with their separators, albums, quotes, reactions and
// delivery ticks. Start at [MessageRange.Rows]. The package calls no node; package present loads the messages.
package rowview
