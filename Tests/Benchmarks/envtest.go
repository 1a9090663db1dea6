// The envtest row of `make bench NAME=develop`. It starts the programs in KUBEBUILDER_ASSETS, installs ten CRDs, and stops
// them. It prints the milliseconds that this takes, and the KiB of anonymous memory that the programs had.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	extensions "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func definition(number int) *extensions.CustomResourceDefinition {
	plural := fmt.Sprintf("kind%ds", number)
	schema := &extensions.CustomResourceValidation{OpenAPIV3Schema: &extensions.JSONSchemaProps{Type: "object"}}
	return &extensions.CustomResourceDefinition{
		ObjectMeta: meta.ObjectMeta{Name: plural + ".example.com"},
		Spec: extensions.CustomResourceDefinitionSpec{
			Group:    "example.com",
			Scope:    extensions.NamespaceScoped,
			Names:    extensions.CustomResourceDefinitionNames{Plural: plural, Kind: fmt.Sprintf("Kind%d", number)},
			Versions: []extensions.CustomResourceDefinitionVersion{{Name: "v1", Served: true, Storage: true, Schema: schema}},
		},
	}
}

// memoryOfChildren adds up RssAnon of the processes whose parent is this one.
func memoryOfChildren() (total int) {
	paths, err := filepath.Glob("/proc/[0-9]*/status")
	check(err)
	for _, path := range paths {
		status, _ := os.ReadFile(path)
		_, rest, _ := strings.Cut(string(status), "RssAnon:")
		var kibibytes int
		if strings.Contains(string(status), fmt.Sprintf("PPid:\t%d\n", os.Getpid())) {
			fmt.Sscan(rest, &kibibytes)
		}
		total += kibibytes
	}
	return total
}

func main() {
	environment := &envtest.Environment{}
	for number := range 10 {
		environment.CRDs = append(environment.CRDs, definition(number))
	}
	start := time.Now()
	_, err := environment.Start()
	check(err)
	memory := memoryOfChildren()
	check(environment.Stop())
	fmt.Println(time.Since(start).Milliseconds(), memory)
}
