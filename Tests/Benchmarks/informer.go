// The client-go side of `make bench NAME=client`, which does what Sources/Programs/informer-bench does. It asks for
// protobuf, has no rate limit, and returns its garbage to the system before each later answer.
package main

import (
	"bufio"
	"fmt"
	"os"
	"runtime/debug"

	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	scheme := runtime.NewScheme()
	check(core.AddToScheme(scheme))
	config, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	check(err)
	config.APIPath, config.GroupVersion = "/api", &core.SchemeGroupVersion
	config.NegotiatedSerializer = serializer.NewCodecFactory(scheme).WithoutConversion()
	config.ContentType, config.DisableCompression, config.QPS = runtime.ContentTypeProtobuf, true, -1
	client, err := rest.RESTClientFor(config)
	check(err)

	source := cache.NewListWatchFromClient(client, "pods", "", fields.Everything())
	indexes := cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc}
	pods := cache.NewSharedIndexInformer(source, &core.Pod{}, 0, indexes)
	never := make(chan struct{})
	go pods.Run(never)
	cache.WaitForCacheSync(never, pods.HasSynced)
	fmt.Println(len(pods.GetStore().ListKeys()))
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		debug.FreeOSMemory()
		fmt.Println(len(pods.GetStore().ListKeys()))
	}
}
