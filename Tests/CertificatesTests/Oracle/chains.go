package main

import (
	"bytes"
	"crypto"
	"crypto/x509"
	"math/rand/v2"
	"net/netip"
	"slices"
	"time"
)

const now = 1_800_000_000

var random *rand.Rand

func pick[T any](choices ...T) T { return choices[random.IntN(len(choices))] }
func sometimes(oneIn int) bool   { return random.IntN(oneIn) == 0 }
func rarely() bool               { return sometimes(60) }

func usually[T any](proper T, others ...T) T {
	if rarely() {
		return pick(others...)
	}
	return proper
}

// some returns up to `most` values.
func some(most int, make func() []byte) (all [][]byte) {
	for range random.IntN(most + 1) {
		all = append(all, make())
	}
	return all
}

type entity struct {
	name []byte
	key  crypto.Signer
}

// A theme makes one kind of extension frequent in a chain, so that its rules meet each other.
type theme int

const (
	plain theme = iota
	constraints
	policies
	mangled
)

func generate(name string) Case {
	c := Case{Name: name, IsClient: sometimes(2), Time: now}
	theme := pick(plain, plain, constraints, constraints, policies, mangled)
	c.IsMangled = theme == mangled
	if !c.IsClient {
		c.Host = pick("web.a.test", "web.a.test", "WEB.A.test.", "192.0.2.1", "2001:db8::1")
		c.Host = usually(c.Host, "a.test", "x.web.a.test", "*.a.test", "-.a.test", "[2001:db8::1]", "::ffff:192.0.2.1")
	}
	length := pick(1, 2, 2, 3, 3, 4, 5)
	var path, extra [][]byte
	var entities []entity
	for level := range length {
		subject := entity{subjectName(), pick(keys...)}
		if level > 0 && sometimes(15) {
			subject.name = entities[level-1].name
		}
		entities = append(entities, subject)
		issuer, isLeaf := entities[max(level-1, 0)], level == length-1
		issuer.key = usually(issuer.key, keys...)
		path = append(path, issue(subject, issuer, isLeaf, theme))
		if !isLeaf && sometimes(6) {
			extra = append(extra, issue(subject, pick(append(entities, entity{subjectName(), pick(keys...)})...), false, theme))
		}
	}
	c.Roots = [][]byte{pick(path[0], path[0], path[0], pick(path...))}
	if len(extra) > 0 && sometimes(3) {
		c.Roots = append([][]byte{pick(extra...)}, c.Roots[:random.IntN(2)]...)
	}
	rest := slices.DeleteFunc(append(extra, path[min(random.IntN(2), length-1):length-1]...), func([]byte) bool { return rarely() })
	random.Shuffle(len(rest), func(i, j int) { rest[i], rest[j] = rest[j], rest[i] })
	c.Chain = append([][]byte{path[length-1]}, rest...)
	return c
}

func issue(subject, issuer entity, isLeaf bool, theme theme) []byte {
	identifier, options := algorithm(issuer.key)
	version := usually(element(0xa0, integer(2, 2)), nil, nil, element(0xa0, integer(2, 1)), element(0xa0, integer(2, 3)))
	serial := usually(integer(2, 1+random.IntN(1000)), integer(2, 0), integer(2, -5), text(2, "\x00\x01"))
	validity := sequence(moment(usually[int64](-3600, 0, 1, -3e9)), moment(usually[int64](3600, 0, -1, 7e8, 2e11)))
	content := bytes.Join([][]byte{
		version, serial, identifier, issuer.name, validity, subject.name, must(x509.MarshalPKIXPublicKey(subject.key.Public())),
		element(0xa3, sequence(extensions(isLeaf, theme)...)),
	}, nil)
	if theme == mangled && (isLeaf || sometimes(4)) {
		index := random.IntN(len(content))
		content[index] = pick(content[index]^1<<random.IntN(8), content[index]+1, content[index]-1, 0, 0x80)
	}
	return sign(sequence(content), identifier, issuer.key, options)
}

func moment(offset int64) []byte {
	instant := time.Unix(now+offset, 0).UTC()
	if sometimes(5) || instant.Year() >= 2050 {
		return text(0x18, instant.Format(usually("20060102150405Z", "20060102150405.000Z", "200601021504Z")))
	}
	zone := usually(time.UTC, time.FixedZone("", 7200), time.FixedZone("", -1800))
	return text(0x17, instant.In(zone).Format(usually("060102150405Z0700", "0601021504Z0700", "060102150405-0700", "060102150405")))
}

func subjectName() []byte {
	attribute := func(kind string) []byte {
		words := pick("ada+ops@example.com", "Acme, Inc.", "system:node:a", "ci_bot", " #a\\\"<b>; ", "Zoë", "web.a.test", "")
		wide := []byte{}
		for _, letter := range words {
			wide = append(wide, byte(letter>>8), byte(letter))
		}
		value := pick(text(12, words), text(12, words), text(20, words), element(30, wide), text(19, "A *&'(x)"), text(22, "a@b"), text(18, "1 2"))
		if sometimes(4) {
			value = usually(value, text(19, words), text(22, words), text(12, "\xff"), text(30, "\xd8\x00"), text(30, "\x00a\x00\x00"), text(26, "a"))
		}
		return sequence(oid(kind), value)
	}
	set := func() []byte {
		return element(0x31, append(some(pick(0, 0, 1), func() []byte { return attribute("2.5.4.10") }), attribute(pick("2.5.4.3", "2.5.4.10", "2.5.4.11")))...)
	}
	return sequence(append(some(2, set), element(0x31, attribute("2.5.4.3")))...)
}

func extensions(isLeaf bool, theme theme) (all [][]byte) {
	add := func(id string, isCritical bool, value []byte) {
		var flag []byte
		if isCritical {
			flag = yes
		}
		all = append(all, sequence(oid(id), flag, element(4, value)))
	}
	if isLeaf && sometimes(2) {
		add("2.5.29.19", sometimes(2), sequence(pick(nil, nil, yes)))
	} else if !isLeaf && !rarely() {
		add("2.5.29.19", sometimes(2), sequence(usually(yes, nil), pick(nil, nil, nil, integer(2, usually(random.IntN(5), -1)))))
	}
	if sometimes(2) {
		add("2.5.29.15", sometimes(2), text(3, usually(pick("\x02\x84", "\x01\x06"), "\x07\x80", "\x00", "\x07\x00\x80", "\x07\x81")))
	}
	if isLeaf && sometimes(2) || sometimes(10) {
		purposes := []string{"1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2", "1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2", "2.5.29.37.0", "2.999.1"}
		add("2.5.29.37", sometimes(4), sequence(some(5, func() []byte { return oid(pick(purposes...)) })...))
	}
	if isLeaf && !sometimes(15) || sometimes(10) {
		proper := [][]byte{text(0x82, pick("web.a.test", "*.a.test", "Web.A.Test")), address("192.0.2.1"), address("2001:db8::1")}
		names := slices.DeleteFunc(append(proper, some(2, alternativeName)...), func([]byte) bool { return sometimes(10) })
		add("2.5.29.17", sometimes(5), sequence(names...))
	}
	if theme == constraints && sometimes(2) || rarely() {
		subtrees := func(tag byte) []byte {
			return pick(nil, element(tag, append(some(3, constraint), constraint())...), element(tag, constraint()))
		}
		permitted := subtrees(0xa0)
		excluded := subtrees(0xa1)
		if permitted == nil && excluded == nil {
			excluded = usually(element(0xa1, constraint()), nil)
		}
		add("2.5.29.30", sometimes(2), sequence(permitted, excluded))
	}
	if theme == policies || rarely() {
		addPolicies(add)
	}
	if sometimes(3) {
		add("2.5.29.14", rarely(), text(4, pick("a", "b")))
		add("2.5.29.35", rarely(), sequence(pick(nil, text(0x80, "a"), text(0x80, "b"))))
	}
	if sometimes(8) {
		add("1.3.6.1.5.5.7.1.1", rarely(), sequence(sequence(oid("1.3.6.1.5.5.7.48.1"), text(0x86, "http://a.test"))))
		add("2.5.29.31", sometimes(2), sequence(sequence(element(0xa0, element(usually[byte](0xa0, 0xa1), text(0x86, "http://a.test"))))))
		add("2.999.1", sometimes(8), null)
	}
	if len(all) > 0 && rarely() {
		all = append(all, pick(all...))
	}
	return all
}

func addPolicies(add func(id string, isCritical bool, value []byte)) {
	known := []string{"2.999.1", "2.999.2", "2.25.329800735698586629295641978511506172918", "2.5.29.32.0"}
	var list [][]byte
	for _, id := range known {
		if sometimes(2) {
			list = append(list, sequence(oid(id)))
		}
	}
	if !sometimes(10) {
		add("2.5.29.32", sometimes(2), sequence(list...))
	}
	if sometimes(2) {
		add("2.5.29.33", true, sequence(some(3, func() []byte {
			return sequence(oid(usually(pick(known[:3]...), known[3])), oid(usually(pick(known[:3]...), known[3])))
		})...))
	}
	if sometimes(2) {
		add("2.5.29.36", true, sequence(pick(nil, integer(0x80, 0), integer(0x80, random.IntN(4)-1)), pick(nil, integer(0x81, random.IntN(3)-1))))
	}
	if sometimes(4) {
		add("2.5.29.54", true, integer(2, random.IntN(3)-1))
	}
}

func address(text string) []byte { return element(0x87, netip.MustParseAddr(text).AsSlice()) }

func alternativeName() []byte {
	proper := pick(
		text(0x82, pick("a.test", "b.test", "x.web.a.test", "*.b.test", "*", "w*.a.test", "*.*.test", "web.a.test.", "-.a.test", "ba.test", "a b", "")),
		address(pick("192.0.2.200", "198.51.100.1", "::ffff:192.0.2.1", "2001:db8:1::1")),
		text(0x81, pick("ada@a.test", "Ada@A.test", "\"ada\"@a.test", "a\\da@a.test", "ada@web.a.test", "ada@b.test", "a..b@a.test", "ada", "\"a b\"@a.test")),
		text(0x86, pick("spiffe://a.test/x", "https://u:p@Web.a.test:8443/%41?%#x", "urn:x:%", "https://192.0.2.1/", "https://[::1]:1", "//b.test", "/a b")),
		element(0xa4, sequence()),
	)
	if sometimes(20) {
		return pick(text(0x82, "é"), text(0x87, "abc"), text(0x86, pick("a://a.test./", "a://a:b/", "a://a/%", "1a:b", ":", "a://a b", "a://[a]", "a://a b@c")))
	}
	return proper
}

func constraint() []byte {
	domain := pick("a.test", "a.test", ".a.test", "A.TEST", "test", "web.a.test", "x.a.test", "b.test", "", usually("est", ".", "a.test.", "a..test"))
	prefix := netip.MustParsePrefix(pick("192.0.2.0/24", "192.0.2.128/25", "0.0.0.0/0", "2001:db8::/32", "2001:db8::/48", "::/0", "::ffff:0:0/96"))
	mask := make([]byte, prefix.Addr().BitLen()/8)
	for bit := range prefix.Bits() {
		mask[bit/8] |= 0x80 >> (bit % 8)
	}
	mask[0] = usually(mask[0], 0x7f)
	return sequence(pick(
		text(0x82, domain), text(0x82, domain), element(0x87, prefix.Addr().AsSlice(), mask),
		text(0x81, pick(domain, "ada@A.test")), text(0x86, usually(domain, "192.0.2.1")), usually(text(0x82, domain), element(0xa4, sequence())),
	))
}
