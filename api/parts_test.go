package api_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"connectrpc.com/connect"

	"tertulia/api"
	"tertulia/api/apitest"
	pb "tertulia/api/tertulia/v1"
	"tertulia/api/tertulia/v1/tertuliav1connect"
	"tertulia/chat"
	"tertulia/client"
)

// uneven has the parts of a file, of which each is decoded into the memory of the one before.
var uneven = []string{"first", "a longer part", "", "short", "", "the last and longest part", ""}

// partsNode returns an uploaded file as its handle, and serves the file uneven followed by the kind of its writer.
type partsNode struct{ *apitest.Node }

func (partsNode) AddFile(_ context.Context, name string, file io.Reader, _ chat.FileOptions) (string, error) {
	data, err := io.ReadAll(file)
	return name + ":" + string(data), err
}

func (partsNode) ReadFile(_ context.Context, _, _ string, w io.Writer) error {
	for _, part := range uneven {
		if _, err := w.Write([]byte(part)); err != nil {
			return err
		}
	}
	_, early := w.(chat.TempWriter)
	_, err := fmt.Fprint(w, early)
	return err
}

func serveParts(t *testing.T) *httptest.Server {
	s := httptest.NewUnstartedServer(api.NewHandler(partsNode{apitest.New()}, slog.New(slog.DiscardHandler)))
	s.Config.Protocols = new(http.Protocols)
	s.Config.Protocols.SetHTTP1(true)
	s.Config.Protocols.SetUnencryptedHTTP2(true)
	s.Start()
	t.Cleanup(s.Close)
	return s
}

func TestAnUploadInUnevenPartsArrivesUnchanged(t *testing.T) {
	s := serveParts(t)
	for _, encoding := range []connect.ClientOption{connect.WithClientOptions(), connect.WithProtoJSON(), connect.WithGRPCWeb(), connect.WithSendGzip()} {
		for _, laterName := range []string{"", "ignored"} {
			stream := tertuliav1connect.NewChatServiceClient(s.Client(), s.URL, encoding).AddFile(t.Context())
			name := "a"
			for _, part := range uneven {
				if err := stream.Send(&pb.AddFileRequest{Name: name, Data: []byte(part)}); err != nil {
					t.Fatal(err)
				}
				name = laterName
			}
			if got := must(stream.CloseAndReceive())(t).Msg.GetFile(); got != "a:"+strings.Join(uneven, "") {
				t.Errorf("the node read %q", got)
			}
		}
	}
}

func TestADownloadInUnevenPartsArrivesUnchangedAndEarlyOnlyOnRequest(t *testing.T) {
	s := serveParts(t)
	c := client.New(func(ctx context.Context) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", s.Listener.Addr().String())
	})
	defer c.Close()
	var got bytes.Buffer
	for early, w := range map[string]io.Writer{"false": &got, "true": chat.TempWriter{Writer: &got}} {
		got.Reset()
		if err := c.ReadFile(t.Context(), "", "n1/1", w); err != nil || got.String() != strings.Join(uneven, "")+early {
			t.Errorf("the client read %q, %v", &got, err)
		}
	}
}
