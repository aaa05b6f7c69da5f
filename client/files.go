package client

import (
	"context"
	"io"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/internal/file/userfile"
)

// Export calls each for every final message of a room, oldest first, with its JSON object, until
// each returns an error. If tentative is set, those that are not final follow.
func (c *Client) Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error {
	req := &pb.ExportRequest{Room: room, Tentative: tentative}
	return download(ctx, c.service.Export, req, func(part *pb.ExportResponse) error {
		return eachObject(part, each)
	})
}

func eachObject(part *pb.ExportResponse, each func(object []byte) error) error {
	for _, object := range part.GetMessages() {
		if err := each([]byte(object)); err != nil {
			return err
		}
	}
	return nil
}

// Import reads an exported history into an archived room, and returns the room and the number of new
// messages. name is used if the file has no room name.
func (c *Client) Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error) {
	resp, err := upload(ctx, c.service.Import, file, func(part []byte) *pb.ImportRequest {
		return &pb.ImportRequest{Name: name, File: part}
	})
	if err != nil {
		return room, 0, err
	}
	return schema.ChatRoom(resp.GetRoom()), resp.GetAdded(), nil
}

// AddFile uploads a file to the node and returns a handle for the File field of a chat.Draft.
func (c *Client) AddFile(ctx context.Context, name string, file io.Reader, o chat.FileOptions) (string, error) {
	if err := userfile.MaySendFrom(name, file); err != nil {
		return "", err
	}
	next := &pb.AddFileRequest{Name: name, KeepMetadata: o.KeepMetadata, Voice: o.Voice}
	resp, err := upload(ctx, c.service.AddFile, file, func(part []byte) (request *pb.AddFileRequest) {
		request, next = next, &pb.AddFileRequest{} // only the first request has the name and the options
		request.Data = part
		return request
	})
	if o.Uncleaned != nil {
		*o.Uncleaned = chat.Uncleaned(resp.GetUncleaned())
	}
	return resp.GetFile(), err
}

// FetchFile asks the node to download a message's file, and returns without waiting.
func (c *Client) FetchFile(ctx context.Context, room, id string) error {
	_, err := call(ctx, c.service.FetchFile, &pb.FetchFileRequest{Room: room, Id: id})
	return err
}

// CancelFile cancels the download of a message's file until it is requested again.
func (c *Client) CancelFile(ctx context.Context, room, id string) error {
	_, err := call(ctx, c.service.CancelFile, &pb.CancelFileRequest{Room: room, Id: id})
	return err
}

// ReadFile writes a message's file to w, waiting until the node has downloaded it. A [chat.TempWriter] receives the
// file during the download.
func (c *Client) ReadFile(ctx context.Context, room, id string, w io.Writer) error {
	service, release := c.files, func() {}
	_, early := w.(chat.TempWriter)
	if early {
		service, release = c.savingService()
	}
	defer release()
	var part pb.ReadFileResponse // reused for every chunk; see schema.PartCodec
	next := func() *pb.ReadFileResponse {
		part.Data = part.GetData()[:0] // Connect does not decode an empty message
		return &part
	}
	req := &pb.ReadFileRequest{Room: room, Id: id, Early: early}
	return downloadInto(ctx, service.ReadFile, req, next, writeTo[*pb.ReadFileResponse](w))
}
