import Testing

@Suite struct IngressTranslationTests {}
