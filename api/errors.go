package api

import (
	"context"
	"errors"
	"log/slog"
	"path"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	"tertulia/chat"
)

// errorFilter is an interceptor that converts handler errors to errors that clients may see, and logs
// internal errors.
type errorFilter struct{ log *slog.Logger }

// WrapUnary implements connect.Interceptor.
func (f errorFilter) WrapUnary(next connect.UnaryFunc) connect.UnaryFunc {
	return func(ctx context.Context, req connect.AnyRequest) (connect.AnyResponse, error) {
		resp, err := next(ctx, req)
		return resp, f.filter(ctx, req.Spec(), err)
	}
}

// WrapStreamingHandler implements connect.Interceptor.
func (f errorFilter) WrapStreamingHandler(next connect.StreamingHandlerFunc) connect.StreamingHandlerFunc {
	return func(ctx context.Context, conn connect.StreamingHandlerConn) error {
		return f.filter(ctx, conn.Spec(), next(ctx, conn))
	}
}

// WrapStreamingClient implements connect.Interceptor. It is unused on the server side.
func (f errorFilter) WrapStreamingClient(next connect.StreamingClientFunc) connect.StreamingClientFunc {
	return next
}

func (f errorFilter) filter(ctx context.Context, call connect.Spec, err error) error {
	switch _, ofConnection := errors.AsType[*connect.Error](err); {
	case err == nil:
		return nil
	case ctx.Err() != nil: // the caller is gone, or the server stops
		return schema.Error(context.Cause(ctx))
	case ofConnection:
		return err
	}
	logFault(f.log, path.Base(call.Procedure), err)
	return schema.Error(err)
}

// logFault logs err if it is an internal error other than a cancellation.
func logFault(log *slog.Logger, call string, err error) {
	if chat.CodeOf(err) == chat.CodeInternal && !errors.Is(err, context.Canceled) {
		log.Error("call failed", "call", call, "err", err)
	}
}
