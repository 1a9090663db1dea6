/// The field numbers of gnostic's `openapi.v2` messages. Since these are only written, Protos/ does not declare them.
enum GnosticField {
    enum Document {
        static let swagger = 1
        static let info = 2
        static let paths = 8
        static let definitions = 9
    }

    enum Info {
        static let title = 1
        static let version = 2
    }

    enum Paths {
        static let path = 2
    }

    /// `NamedSchema`, `NamedPathItem` and `NamedAny`.
    enum Named {
        static let name = 1
        static let value = 2
    }

    /// The messages that only wrap a value or a list, such as `Definitions`, `TypeItem` and `ParametersItem`.
    enum Wrapper {
        static let content = 1
    }

    enum Schema {
        static let reference = 1
        static let format = 2
        static let description = 4
        static let `default` = 5
        static let required = 19
        static let `enum` = 20
        static let additionalProperties = 21
        static let type = 22
        static let items = 23
        static let properties = 25
        static let vendorExtension = 31
    }

    enum PathItem {
        static let get = 2
        static let put = 3
        static let post = 4
        static let delete = 5
        static let patch = 8
        static let parameters = 9
    }

    enum Operation {
        static let operationID = 5
        static let consumes = 7
        static let parameters = 8
        static let responses = 9
        static let vendorExtension = 13
    }

    enum Parameter {
        static let body = 1
        static let nonBody = 2
    }

    enum BodyParameter {
        static let name = 2
        static let place = 3
        static let required = 4
    }

    enum NonBodyParameter {
        static let query = 3
        static let path = 4
    }

    /// `PathParameterSubSchema` and `QueryParameterSubSchema`. Only the second has `allowEmptyValue` before its type.
    enum ParameterSchema {
        static let required = 1
        static let place = 2
        static let name = 4
        static let pathType = 5
        static let queryType = 6
    }

    enum AnyValue {
        static let yaml = 2
    }
}
