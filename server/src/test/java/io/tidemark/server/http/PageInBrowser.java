package io.tidemark.server.http;

import io.tidemark.testkit.cluster.Browser;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The base of the web page's tests: one browser per class, and one served page per test. */
abstract class PageInBrowser {

    /** Not an assumption in {@link #open}, because Surefire would then count no skipped tests. */
    @RegisterExtension
    static final ExecutionCondition NEEDS_BROWSER = context -> Browser.isInstalled()
            ? ConditionEvaluationResult.enabled("a browser is installed")
            : ConditionEvaluationResult.disabled(Browser.NOT_INSTALLED);

    static Browser browser;

    ServedPage page;

    @BeforeAll
    static void open() throws Exception {
        browser = Browser.open();
    }

    @AfterAll
    static void end() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void listen() throws Exception {
        page = new ServedPage();
    }

    @AfterEach
    void close() throws Exception {
        page.close();
    }

    /** Loads the page with a URL fragment. */
    void show(String view) throws IOException {
        page.show(browser, view);
    }

    void click(String selector) throws IOException {
        browser.evaluate("document.querySelector(arguments[0]).click()", selector);
    }

    /** Returns the keys of all table rows that the document holds within an element. */
    List<String> keys(String selector) throws IOException {
        return browser.evaluate(
                        "return [...document.querySelectorAll(arguments[0])].map((row) => row.dataset.key)",
                        selector + " tbody tr")
                .valueStream()
                .map(key -> key.asText())
                .toList();
    }

    String attribute(String selector, String name) throws IOException {
        return browser.evaluate(
                        "return document.querySelector(arguments[0]).getAttribute(arguments[1])", selector, name)
                .asText();
    }
}
