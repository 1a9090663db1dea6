package main

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	_ "crypto/sha1"
	"crypto/x509"
	"encoding/asn1"
)

// Certificates are put together by hand, since crypto/x509 makes only proper ones.
func element(tag byte, parts ...[]byte) []byte {
	der := must(asn1.Marshal(bytes.Join(parts, nil)))
	der[0] = tag
	return der
}

func sequence(parts ...[]byte) []byte { return element(0x30, parts...) }
func text(tag byte, s string) []byte  { return element(tag, []byte(s)) }
func oid(dotted string) []byte        { return element(6, must(must(x509.ParseOID(dotted)).MarshalBinary())) }
func integer(tag byte, n int) []byte  { return element(tag, must(asn1.Marshal(n))[2:]) }
func bitString(content []byte) []byte { return element(3, []byte{0}, content) }

var null, yes = []byte{5, 0}, []byte{1, 1, 0xff}

var keys = func() (all []crypto.Signer) {
	for range 3 {
		for _, curve := range []elliptic.Curve{elliptic.P256(), elliptic.P256(), elliptic.P384(), elliptic.P521()} {
			all = append(all, must(ecdsa.GenerateKey(curve, rand.Reader)))
		}
		_, edwards, _ := ed25519.GenerateKey(rand.Reader)
		all = append(all, edwards, must(rsa.GenerateKey(rand.Reader, 2048)))
	}
	return append(all, must(rsa.GenerateKey(rand.Reader, 1024)), must(rsa.GenerateKey(rand.Reader, 3072)))
}()

// algorithm chooses a way for a key to sign, and returns its identifier.
func algorithm(key crypto.Signer) ([]byte, crypto.SignerOpts) {
	index := random.IntN(3)
	hash, digit := []crypto.Hash{crypto.SHA256, crypto.SHA384, crypto.SHA512}[index], func(first byte) string {
		return string(first + byte(index))
	}
	switch key := key.(type) {
	case *ecdsa.PrivateKey:
		if rarely() {
			return sequence(oid("1.2.840.10045.4.1")), crypto.SHA1
		}
		return sequence(oid("1.2.840.10045.4.3." + digit('2'))), hash
	case *rsa.PrivateKey:
		if rarely() {
			return sequence(oid("1.2.840.113549.1.1.5"), null), crypto.SHA1
		}
		if sometimes(2) || key.N.BitLen() < 2048 {
			return sequence(oid("1.2.840.113549.1.1.1"+digit('1')), pick(null, null, nil)), hash
		}
		name, salt := sequence(oid("2.16.840.1.101.3.4.2."+digit('1')), pick(null, nil)), usually(hash.Size(), 20)
		mask := sequence(oid("1.2.840.113549.1.1.8"), name)
		parameters := sequence(element(0xa0, name), element(0xa1, mask), element(0xa2, integer(2, salt)))
		return sequence(oid("1.2.840.113549.1.1.10"), parameters), &rsa.PSSOptions{SaltLength: salt, Hash: hash}
	}
	return sequence(oid("1.3.101.112"), usually(nil, null)), crypto.Hash(0)
}

func sign(signed, identifier []byte, key crypto.Signer, options crypto.SignerOpts) []byte {
	return sequence(signed, identifier, bitString(must(crypto.SignMessage(key, rand.Reader, signed, options))))
}
