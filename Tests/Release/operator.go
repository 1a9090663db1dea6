// An operator on controller-runtime, which webhooks.sh runs as a pod. It keeps Timers, whose length is in seconds in
// v1, the stored version, and in minutes in v2. It serves a defaulting, a validating and a conversion webhook.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"

	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/conversion"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// Common is what both versions have.
type Common struct {
	meta.TypeMeta   `json:",inline"`
	meta.ObjectMeta `json:"metadata"`
	Status          struct {
		Summary string `json:"summary,omitempty"`
	} `json:"status"`
}

// Timer is v1.
type Timer struct {
	Common `json:",inline"`
	Spec   struct {
		Seconds int    `json:"seconds"`
		Sound   string `json:"sound,omitempty"`
	} `json:"spec"`
}

// TimerV2 loses nothing of a Timer, since only whole minutes are admitted.
type TimerV2 struct {
	Common `json:",inline"`
	Spec   struct {
		Minutes int    `json:"minutes"`
		Sound   string `json:"sound,omitempty"`
	} `json:"spec"`
}

// TimerList is what the controller's cache lists.
type TimerList struct {
	meta.TypeMeta `json:",inline"`
	meta.ListMeta `json:"metadata"`
	Items         []Timer `json:"items"`
}

func (t Timer) DeepCopyObject() runtime.Object   { t.ObjectMeta = *t.ObjectMeta.DeepCopy(); return &t }
func (t TimerV2) DeepCopyObject() runtime.Object { t.ObjectMeta = *t.ObjectMeta.DeepCopy(); return &t }
func (l *TimerList) DeepCopyObject() runtime.Object {
	copied := TimerList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for _, timer := range l.Items {
		copied.Items = append(copied.Items, *timer.DeepCopyObject().(*Timer))
	}
	return &copied
}

// With these three methods, controller-runtime serves the conversion webhook.
func (*Timer) Hub() {}

func (t *TimerV2) ConvertTo(stored conversion.Hub) error {
	v1 := stored.(*Timer)
	v1.ObjectMeta, v1.Status, v1.Spec.Seconds, v1.Spec.Sound = t.ObjectMeta, t.Status, t.Spec.Minutes*60, t.Spec.Sound
	return nil
}

func (t *TimerV2) ConvertFrom(stored conversion.Hub) error {
	v1 := stored.(*Timer)
	t.ObjectMeta, t.Status, t.Spec.Minutes, t.Spec.Sound = v1.ObjectMeta, v1.Status, v1.Spec.Seconds/60, v1.Spec.Sound
	return nil
}

// The admission webhooks know only v1, so the API server must convert a request in v2 before it calls them.
type rules struct{}

func (rules) Default(_ context.Context, timer *Timer) error {
	if timer.Spec.Sound == "" {
		timer.Spec.Sound = "bell"
	}
	return nil
}

func (rules) ValidateCreate(_ context.Context, timer *Timer) (admission.Warnings, error) {
	if timer.Spec.Seconds <= 0 || timer.Spec.Seconds%60 != 0 {
		return nil, errors.New("a timer runs for one or more whole minutes")
	}
	return nil, nil
}

func (r rules) ValidateUpdate(ctx context.Context, _, changed *Timer) (admission.Warnings, error) {
	return r.ValidateCreate(ctx, changed)
}

func (rules) ValidateDelete(context.Context, *Timer) (admission.Warnings, error) { return nil, nil }

// The controller describes each Timer in its status.
type describer struct{ cluster client.Client }

func (d describer) Reconcile(ctx context.Context, timer *Timer) (ctrl.Result, error) {
	summary := fmt.Sprintf("%s after %d seconds", timer.Spec.Sound, timer.Spec.Seconds)
	if timer.Status.Summary == summary {
		return ctrl.Result{}, nil
	}
	timer.Status.Summary = summary
	return ctrl.Result{}, d.cluster.Status().Update(ctx, timer)
}

func must(problem error) {
	if problem != nil {
		log.Fatal(problem)
	}
}

func main() {
	ctrl.SetLogger(zap.New())
	v1 := schema.GroupVersion{Group: "example.com", Version: "v1"}
	v2 := schema.GroupVersion{Group: "example.com", Version: "v2"}
	kinds := runtime.NewScheme()
	kinds.AddKnownTypes(v1, &Timer{}, &TimerList{})
	kinds.AddKnownTypeWithName(v2.WithKind("Timer"), &TimerV2{})
	meta.AddToGroupVersion(kinds, v1)

	// By default the webhooks are at port 9443, with the certificate in /tmp/k8s-webhook-server/serving-certs.
	operator, problem := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{Scheme: kinds})
	must(problem)
	must(ctrl.NewWebhookManagedBy(operator, &Timer{}).WithDefaulter(rules{}).WithValidator(rules{}).Complete())
	cluster := operator.GetClient()
	controller := reconcile.AsReconciler[*Timer](cluster, describer{cluster})
	must(ctrl.NewControllerManagedBy(operator).For(&Timer{}).Complete(controller))
	must(operator.Start(ctrl.SetupSignalHandler()))
}
