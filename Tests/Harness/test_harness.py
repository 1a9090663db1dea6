"""`make test` must not report success for tests that did not run, or did not hold. HarnessTests.swift runs this file."""
import json
import pathlib
import tempfile
import unittest

from jobs import SwiftPart
from report import Report
from transcript import Answer, FormatError, Transcript

FAILED = "0 passed, 1 failed, 0 skipped"


class FileTests(unittest.TestCase):
    def file(self, text):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "test.txt")
        path.write_text(text)
        return path


class ReportTests(FileTests):
    def counts(self, *events, status=0):
        """Judges the run of a part with one test. An event is its kind, and the text of its message if it has one."""
        test = {"testID": "A.B/t()/B.swift:1:1", "instant": {"absolute": 0}, "issue": {}}
        payloads = [{"kind": event.split()[0], "messages": [{"text": event}], **test} for event in events]
        stream = self.file("".join(json.dumps({"payload": payload}) + "\n" for payload in payloads))
        part, whole = Report(), Report()
        part.read_events("A", stream, self.file(""), status)
        whole.merge(part)
        whole.allow_only(["make test-long runs it"])
        return list(whole.lines())[-1]

    def test_a_pass(self):
        self.assertEqual(self.counts("function", "testStarted", "testEnded", "runEnded"), "1 passed, 0 failed, 0 skipped")

    def test_an_allowed_skip(self):
        skip = 'testSkipped t() skipped: "make test-long runs it"'
        self.assertEqual(self.counts("function", skip, "runEnded"), "0 passed, 0 failed, 1 skipped")

    def test_another_skip(self):
        self.assertEqual(self.counts("function", 'testSkipped t() skipped: "needs kubectl"', "runEnded"), FAILED)

    def test_a_skip_without_a_reason(self):
        self.assertEqual(self.counts("function", "testSkipped t() skipped.", "runEnded"), FAILED)

    def test_a_warning(self):
        self.assertEqual(self.counts("function", "testStarted", "issueRecorded", "testEnded", "runEnded"), FAILED)

    def test_a_crash(self):
        self.assertEqual(self.counts("function", "testStarted", status=132), FAILED)

    def test_an_exit_with_status_0(self):
        self.assertEqual(self.counts("function", "testStarted"), FAILED)

    def test_a_target_without_tests(self):
        self.assertEqual(self.counts("runEnded", status=69), FAILED)

    def test_the_parts_of_a_target_have_each_suite_once(self):
        durations = {"A.Long": 300, "A.Longer": 301, "A.Short": 1, "A.free()": 1}
        parts = SwiftPart.split("A", set(durations), durations)
        self.assertGreater(len(parts), 1)
        self.assertCountEqual([prefix for part in parts for prefix in part.prefixes], [name + "/" for name in durations])


class TranscriptTests(FileTests):
    def admits(self, answer, output, status=0):
        step = Transcript(self.file(f"cluster: private\n$ command\n{answer}\n\n# Next.\n$ other\n")).steps[0]
        return step.answer.admits(Answer.of(output, status))

    def test_output_and_status_must_be_the_same(self):
        self.assertTrue(self.admits("a\n\nb\n[status 7]", "a \r\n\nb\n", 7))
        for output, status in [("a", 1), ("ab", 0), ("a\na", 0), (" a", 0), ("", 0)]:
            self.assertFalse(self.admits("a", output, status), output)
        self.assertFalse(self.admits("", "a"))
        self.assertFalse(self.admits("[status 1]", "[status 1]"))

    def test_wildcards(self):
        self.assertTrue(self.admits("...\na[..]c\n...\nd", "x\nabc\nd"))
        self.assertFalse(self.admits("a[..]c", "a\nc"))
        self.assertFalse(self.admits("a.c", "abc"))
        self.assertFalse(self.admits("...\nb\n...\na\n...", "a\nb"))
        self.assertFalse(self.admits("...", "a", 1))

    def test_a_rewritten_answer_holds_and_keeps_its_wildcards(self):
        path = self.file("cluster: shared\n$ one\n> more\npod-[..]\nold\n[status 1]\n\n# Why.\n~ two\n")
        seen = Answer.of("pod-x\n# a\n$ b\n...", 0)
        Transcript(path).rewrite([(Transcript(path).steps[0], seen)])
        self.assertEqual(path.read_text(), "cluster: shared\n$ one\n> more\npod-[..]\n\\# a\n\\$ b\n\\...\n\n# Why.\n~ two\n")
        self.assertTrue(Transcript(path).steps[0].answer.admits(seen))

    def test_malformed_files_are_refused(self):
        for text in ["cluster: shared", "$ a", "cluster: own\n$ a", "cluster: shared\n$ a\n# b\nc"]:
            self.assertRaises(FormatError, Transcript, self.file(text))
