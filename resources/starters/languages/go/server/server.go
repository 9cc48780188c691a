package main

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"os"
	"time"
)

const (
	requestTimeout = 10 * time.Second
	maxBodyBytes   = 64 << 10
)

// An httpError is sent to the client. Any other error is logged and becomes the status 500.
type httpError struct {
	status  int
	message string
}

func (e *httpError) Error() string { return e.message }

// A handler returns the status and the JSON body of its response. The body can be nil.
type handler func(ctx context.Context, r *http.Request) (status int, body any, err error)

func (h handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// The work continues if the client disconnects, so that a retry can find its result.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), requestTimeout)
	defer cancel()
	r.Body = http.MaxBytesReader(w, r.Body, maxBodyBytes)

	status, body, err := h(ctx, r)
	if err != nil {
		failure, ok := errors.AsType[*httpError](err)
		if !ok {
			slog.Error("request failed", "path", r.URL.Path, "error", err)
			failure = &httpError{http.StatusInternalServerError, "The request failed."}
		}
		status = failure.status
		body = map[string]string{"error": failure.message}
	}
	if body == nil {
		w.WriteHeader(status)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	if err := json.NewEncoder(w).Encode(body); err != nil {
		slog.Warn("response not sent", "path", r.URL.Path, "error", err)
	}
}

// readJSON decodes the body of a request into target.
func readJSON(r *http.Request, target any) error {
	if err := json.NewDecoder(r.Body).Decode(target); err != nil {
		return &httpError{http.StatusBadRequest, "The body is invalid."}
	}
	return nil
}

// serve handles requests until the server fails.
func serve(routes http.Handler) error {
	server := &http.Server{
		// In a container, listen on all interfaces instead.
		Addr:         net.JoinHostPort("127.0.0.1", os.Getenv("PORT")),
		Handler:      routes,
		ReadTimeout:  requestTimeout,
		WriteTimeout: 2 * requestTimeout,
	}
	return server.ListenAndServe()
}
