package guest

import (
	"context"
	"io"

	"tertulia/chat"
)

// refused implements the methods that require an owner link by returning ErrRefused. These include creating
// and listing invites, because an invite would outlive the guest's link.
type refused struct{}

func (refused) CreateRoom(context.Context, string, chat.Order) (chat.Room, error) {
	return chat.Room{}, ErrRefused
}
func (refused) JoinRoom(context.Context, string) (chat.Room, error)        { return chat.Room{}, ErrRefused }
func (refused) LeaveRoom(context.Context, string) error                    { return ErrRefused }
func (refused) RemoveMember(context.Context, string, string) error         { return ErrRefused }
func (refused) PromoteMember(context.Context, string, string) error        { return ErrRefused }
func (refused) DemoteMember(context.Context, string, string) error         { return ErrRefused }
func (refused) AcceptNewcomer(context.Context, string, string) error       { return ErrRefused }
func (refused) RefuseNewcomer(context.Context, string, string) error       { return ErrRefused }
func (refused) SetRule(context.Context, string, chat.Rule, bool) error     { return ErrRefused }
func (refused) SwitchOrder(context.Context, string, chat.Order) error      { return ErrRefused }
func (refused) RecoverRoom(context.Context, string) error                  { return ErrRefused }
func (refused) Invite(context.Context, chat.InviteOptions) (string, error) { return "", ErrRefused }
func (refused) Invites(context.Context, string) ([]chat.Invite, error)     { return nil, ErrRefused }
func (refused) RevokeInvite(context.Context, string, string) error         { return ErrRefused }
func (refused) Devices(context.Context) ([]chat.Device, error)             { return nil, ErrRefused }
func (refused) LinkCode(context.Context, string) (string, error)           { return "", ErrRefused }
func (refused) LinkDevice(context.Context, string) error                   { return ErrRefused }
func (refused) RemoveDevice(context.Context, string) error                 { return ErrRefused }
func (refused) Grant(context.Context, chat.GrantOptions) (chat.Grant, string, error) {
	return chat.Grant{}, "", ErrRefused
}
func (refused) Grants(context.Context, chat.GrantKind) ([]chat.Grant, error) { return nil, ErrRefused }
func (refused) RevokeGrant(context.Context, string) error                    { return ErrRefused }
func (refused) SetVerified(context.Context, string, string, bool) error      { return ErrRefused }
func (refused) SetBlocked(context.Context, string, string, bool) error       { return ErrRefused }
func (refused) OpenDirect(context.Context, string, string, string) (chat.Room, error) {
	return chat.Room{}, ErrRefused
}
func (refused) AnswerRequest(context.Context, string, bool) error                { return ErrRefused }
func (refused) SetUsername(context.Context, string) error                        { return ErrRefused }
func (refused) MarkRead(context.Context, string, string) error                   { return ErrRefused }
func (refused) Hide(context.Context, string, []string) error                     { return ErrRefused }
func (refused) RenameRoom(context.Context, string, string) error                 { return ErrRefused }
func (refused) SetRoomSettings(context.Context, string, chat.RoomSettings) error { return ErrRefused }
func (refused) Typing(context.Context, string) error                             { return ErrRefused }
func (refused) Nearby(context.Context) ([]chat.Nearby, error)                    { return nil, ErrRefused }
func (refused) SealedBackup(context.Context, string, io.Writer) error            { return ErrRefused }
func (refused) Import(context.Context, string, io.Reader) (chat.Room, uint64, error) {
	return chat.Room{}, 0, ErrRefused
}
func (refused) Space(context.Context) (chat.Space, error) { return chat.Space{}, ErrRefused }
func (refused) ClearFiles(context.Context, chat.Clearing) (chat.Cleared, error) {
	return chat.Cleared{}, ErrRefused
}
func (refused) SetFileLimits(context.Context, chat.FileLimits) (chat.Cleared, error) {
	return chat.Cleared{}, ErrRefused
}
func (refused) DeleteRoom(context.Context, string, bool) error { return ErrRefused }
