// Surface prints the commands, the flags and the schema of the tree that it is built in,
// one fact on a line. A later version is backward compatible if it prints all these lines too.
//
// It is also built in the tree of each release, so it can only use names that all of them have.
package main

import (
	"fmt"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	_ "tertulia/api/tertulia/v1" // registers the schema
	"tertulia/cli"
)

func main() {
	root := cli.Commands()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	printCommand(root)
	protoregistry.GlobalFiles.RangeFilesByPackage("tertulia.v1", func(file protoreflect.FileDescriptor) bool {
		printTypes(file)
		printCalls(file)
		return true
	})
}

// printCalls prints the methods of every service in a file of the schema.
func printCalls(file protoreflect.FileDescriptor) {
	for _, service := range all(file.Services()) {
		for _, m := range all(service.Methods()) {
			fmt.Printf("call %s takes %s (stream: %t) and returns %s (stream: %t)\n",
				m.FullName(), m.Input().FullName(), m.IsStreamingClient(), m.Output().FullName(), m.IsStreamingServer())
		}
	}
}

// printCommand prints a command with its flags and, recursively, its subcommands, including hidden ones.
func printCommand(cmd *cobra.Command) {
	path := cmd.CommandPath()
	fmt.Println("command", path)
	for _, alias := range cmd.Aliases {
		fmt.Println("command", path, "is also", alias)
	}
	cmd.InitDefaultHelpFlag()
	cmd.InitDefaultVersionFlag()
	printFlag := func(f *pflag.Flag) {
		fmt.Printf("flag %s --%s takes %s (alone: %q)\n", path, f.Name, f.Value.Type(), f.NoOptDefVal)
		if f.Shorthand != "" {
			fmt.Printf("flag %s --%s is also -%s\n", path, f.Name, f.Shorthand)
		}
	}
	cmd.LocalFlags().VisitAll(printFlag)
	cmd.InheritedFlags().VisitAll(printFlag)
	for _, sub := range cmd.Commands() {
		printCommand(sub)
	}
}

// scope is a part of the schema that can declare types: a file or a message.
type scope interface {
	Enums() protoreflect.EnumDescriptors
	Messages() protoreflect.MessageDescriptors
}

// printTypes prints the enums and messages that s declares, including nested ones.
func printTypes(s scope) {
	for _, enum := range all(s.Enums()) {
		for _, value := range all(enum.Values()) {
			fmt.Printf("enum %s has %s = %d\n", enum.FullName(), value.Name(), value.Number())
		}
	}
	for _, message := range all(s.Messages()) {
		fmt.Println("message", message.FullName())
		for _, field := range all(message.Fields()) {
			printField(field)
		}
		printTypes(message)
	}
}

func printField(f protoreflect.FieldDescriptor) {
	kind := f.Kind().String()
	if f.Message() != nil {
		kind += " " + string(f.Message().FullName())
	}
	if f.Enum() != nil {
		kind += " " + string(f.Enum().FullName())
	}
	if oneof := f.ContainingOneof(); oneof != nil { // a field that is declared optional has a oneof too
		kind += " in oneof " + string(oneof.Name())
	}
	fmt.Printf("field %s = %d is %s %s (JSON: %s)\n", f.FullName(), f.Number(), f.Cardinality(), kind, f.JSONName())
}

// all returns the descriptors of a list.
func all[D any](list interface {
	Len() int
	Get(int) D
}) []D {
	descriptors := make([]D, list.Len())
	for i := range descriptors {
		descriptors[i] = list.Get(i)
	}
	return descriptors
}
