package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// LinkPreview converts p, which may be nil, to its protobuf form.
func LinkPreview(p *chat.LinkPreview) *pb.LinkPreview {
	if p == nil {
		return nil
	}
	return &pb.LinkPreview{Url: p.URL, Title: p.Title, Description: p.Description, Picture: p.Picture}
}

// ChatLinkPreview is the inverse of LinkPreview.
func ChatLinkPreview(p *pb.LinkPreview) *chat.LinkPreview {
	if p == nil {
		return nil
	}
	return &chat.LinkPreview{
		URL:         p.GetUrl(),
		Title:       p.GetTitle(),
		Description: p.GetDescription(),
		Picture:     p.GetPicture(),
	}
}
