package org.quorate.systemtest.ci;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * One test case in a report of Surefire.
 *
 * @param name   the method, followed by its parameters if it has any
 * @param reason the first line of the failure or of the reason to skip; empty if it passed
 */
record TestResult(String testClass, String name, Outcome outcome, String reason) {
    /** How a test ended, worst first, with the elements by which a report says so. Only a rerun shows a flake. */
    enum Outcome {
        FAILED("failure", "error"), SKIPPED("skipped"), FLAKY, PASSED;

        private final List<String> elements;

        Outcome(String... elements) {
            this.elements = List.of(elements);
        }
    }

    static List<TestResult> read(Path report) throws IOException {
        try {
            var suite = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile());
            return elements(suite.getDocumentElement(), "testcase").map(TestResult::of).toList();
        } catch (ParserConfigurationException | SAXException e) {
            return List.of(new TestResult(report.getFileName().toString(), "", Outcome.FAILED,
                    "unreadable report: " + e.getMessage()));
        }
    }

    private static TestResult of(Element test) {
        // Surefire adds the name of the report in brackets.
        String testClass = test.getAttribute("classname").replaceFirst("\\(.*", "");
        String name = test.getAttribute("name");
        for (Outcome outcome : Outcome.values()) {
            var detail = outcome.elements.stream().flatMap(tag -> elements(test, tag)).findFirst();
            if (detail.isPresent()) {
                String reason = detail.get().getAttribute("message") + "\n" + detail.get().getTextContent();
                return new TestResult(testClass, name, outcome, reason.strip().lines().findFirst().orElse(""));
            }
        }
        return new TestResult(testClass, name, Outcome.PASSED, "");
    }

    private static Stream<Element> elements(Element parent, String tag) {
        var found = parent.getElementsByTagName(tag);
        return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index));
    }

    /** The class that Surefire runs for this test, which is the outermost one. */
    String outerClass() {
        return testClass.replaceFirst("\\$.*", "");
    }

    TestResult asFlake() {
        return new TestResult(testClass, name, Outcome.FLAKY, reason);
    }

    /** Whether {@code CLASS} or {@code CLASS#METHOD} means this test. */
    boolean isNamedBy(String entry) {
        return entry.equals(testClass) || entry.equals(testClass + "#" + name.replaceFirst("[(\\[{].*", ""));
    }

    @Override
    public String toString() {
        return testClass + "#" + name + ": " + reason;
    }
}
