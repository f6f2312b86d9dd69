FROM golang:1.26 AS builder
WORKDIR /app
COPY main.go .
RUN go mod init hello-app && CGO_ENABLED=0 go build -o /hello-app

FROM gcr.io/distroless/static-debian12
COPY --from=builder /hello-app /hello-app
ENV PORT=8080
USER nonroot:nonroot
CMD ["/hello-app"]
