// Kubarium's own small version of this sample.
package main

import (
	"fmt"
	"log"
	"net/http"
	"os"
)

func greet(answer http.ResponseWriter, request *http.Request) {
	log.Printf("Serving request: %s", request.URL.Path)
	name, _ := os.Hostname()
	fmt.Fprintf(answer, "Hello, world!\nVersion: 1.0.0\nHostname: %s\n", name)
}

func main() {
	port := "8080"
	if given := os.Getenv("PORT"); given != "" {
		port = given
	}
	http.HandleFunc("/", greet)
	log.Printf("Server listening on port %s", port)
	log.Fatal(http.ListenAndServe(":"+port, nil))
}
