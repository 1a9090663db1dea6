// The oracle prints certificate chains with the verdicts of Go's crypto/x509, one JSON object a line.
//
//	go run . chains SEED COUNT    generates chains
//	go run . limbo FILE           converts the vectors of x509-limbo
package main

import (
	"crypto/rsa"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"strconv"
	"time"
)

// A Case is a question, with Go's answer.
type Case struct {
	Name     string   `json:"name"`
	Roots    [][]byte `json:"roots"`
	Chain    [][]byte `json:"chain"`
	Host     string   `json:"host,omitempty"`
	IsClient bool     `json:"isClient"`
	Time     int64    `json:"time"`
	// IsMangled says that bytes were changed at random. Martlet may then refuse what Go does not look at.
	IsMangled bool `json:"isMangled"`
	// Error is empty if the chain is trusted, and "unreadable" if Go cannot parse it.
	Error string `json:"error"`
	// Names has the leaf's common name, organizations and DNS names if the chain is trusted.
	Names []string `json:"names,omitempty"`
}

func main() {
	switch {
	case len(os.Args) == 4 && os.Args[1] == "chains":
		seed := must(strconv.ParseUint(os.Args[2], 10, 64))
		for index := range must(strconv.ParseUint(os.Args[3], 10, 64)) {
			random = rand.New(rand.NewPCG(seed, index))
			answer(generate(fmt.Sprintf("%d/%d", seed, index)))
		}
	case len(os.Args) == 3 && os.Args[1] == "limbo":
		convertLimbo(os.Args[2])
	default:
		log.Fatal("usage: chains SEED COUNT, or limbo FILE")
	}
}

func answer(c Case) {
	c.Names, c.Error = verify(c)
	must(0, json.NewEncoder(os.Stdout).Encode(c))
}

func verify(c Case) (names []string, rejection string) {
	options := x509.VerifyOptions{
		Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), DNSName: c.Host, CurrentTime: time.Unix(c.Time, 0).UTC(),
	}
	if c.IsClient {
		options.KeyUsages = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	}
	for _, der := range c.Roots {
		options.Roots.AppendCertsFromPEM(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
	}
	var leaf *x509.Certificate
	for _, der := range c.Chain {
		certificate, err := x509.ParseCertificate(der)
		if err != nil {
			return nil, "unreadable"
		}
		// A handshake would fail with such keys.
		key, isRSA := certificate.PublicKey.(*rsa.PublicKey)
		if isRSA && (key.N.BitLen() > 8192 || leaf == nil && key.N.BitLen() < 1024) {
			rejection = "key size"
		}
		if leaf == nil {
			leaf = certificate
		} else {
			options.Intermediates.AddCert(certificate)
		}
	}
	if rejection != "" {
		return nil, rejection
	}
	if _, err := leaf.Verify(options); err != nil {
		return nil, err.Error()
	}
	return append(append([]string{leaf.Subject.CommonName}, leaf.Subject.Organization...), leaf.DNSNames...), ""
}

func convertLimbo(path string) {
	var file struct {
		Testcases []struct {
			ID            string
			Kind          string                  `json:"validation_kind"`
			Roots         []string                `json:"trusted_certs"`
			Intermediates []string                `json:"untrusted_intermediates"`
			Leaf          string                  `json:"peer_certificate"`
			Time          *time.Time              `json:"validation_time"`
			Peer          *struct{ Value string } `json:"expected_peer_name"`
		}
	}
	must(0, json.Unmarshal(must(os.ReadFile(path)), &file))
	decode := func(texts ...string) [][]byte {
		all := [][]byte{}
		for _, text := range texts {
			block, _ := pem.Decode([]byte(text))
			all = append(all, block.Bytes)
		}
		return all
	}
	for _, vector := range file.Testcases {
		c := Case{Name: vector.ID, Roots: decode(vector.Roots...), IsClient: vector.Kind == "CLIENT", Time: time.Now().Unix()}
		c.Chain = append(decode(vector.Leaf), decode(vector.Intermediates...)...)
		if vector.Time != nil {
			c.Time = vector.Time.Unix()
		}
		if vector.Peer != nil && !c.IsClient {
			c.Host = vector.Peer.Value
		}
		answer(c)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
