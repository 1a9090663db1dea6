import Core
import Testing

@testable import Ingress

struct HAProxyStatisticsTests {
    private func samples(_ answer: String) -> [String] {
        var page = MetricsWriter()
        HAProxyStatistics(answer).write(to: &page)
        return page.text.split(separator: "\n").filter { !$0.hasPrefix("#") }.map { String($0) }
    }

    @Test func emptyColumnsAreLeftOut() {
        let answer = "# pxname,svname,scur,hrsp_5xx,rtime,\nhttp-80,FRONTEND,2,,,\nb1_a_web,BACKEND,,7,250,\n\n"
        #expect(
            self.samples(answer) == [
                #"haproxy_frontend_current_sessions{proxy="http-80"} 2"#,
                #"haproxy_backend_http_responses_total{code="5xx",proxy="b1_a_web"} 7"#,
                #"haproxy_backend_response_time_average_seconds{proxy="b1_a_web"} 0.25"#,
            ]
        )
        #expect(self.samples("Unknown command").isEmpty)
    }
}
