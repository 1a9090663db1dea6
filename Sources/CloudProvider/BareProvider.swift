/// The cloud provider for bare machines.
package struct BareProvider: Sendable {}
