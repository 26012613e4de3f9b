package io.tidemark.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual, which the node serves itself. */
@Tag("slow")
class PageManualTest extends PageInBrowser {

    @Test
    void linksLeadToPagesSectionsAndPictures() throws Exception {
        show("#view=manual");
        browser.awaitText("#manual", "Lag and status");
        assertThat(browser.text("#manual")).as("a file outside the manual").contains("changelog (CHANGELOG.md)");

        click("#manual a[href*='http.md']");
        browser.awaitText("#manual", "Each node serves HTTP");
        assertThat(browser.evaluate("""
                        const picture = document.querySelector("#manual img");
                        await picture.decode();
                        return picture.naturalWidth;
                        """).asInt()).isPositive();

        click("#manual a[href*='section=brokers-report']");
        browser.awaitText("#manual :focus", "brokers report");
    }

    @Test
    void everyLinkOfTheManualAndTheLegendHasItsTarget() throws Exception {
        show("");
        assertThat(browser.evaluate("""
                        const {loadPage} = await import("./page/manual-view.js");
                        const {TERMS} = await import("./page/terms.js");
                        const links = new Set(["README.md#", ...TERMS.map(({manual}) => manual).filter(Boolean)]);
                        const pages = new Map();
                        const broken = [];
                        for (const link of links) {
                            const [name, section] = link.split("#");
                            if (!pages.has(name)) {
                                pages.set(name, await loadPage(name));
                                for (const anchor of pages.get(name).querySelectorAll("a[href^='#']")) {
                                    const fields = new URLSearchParams(anchor.hash.slice(1));
                                    links.add(`${fields.get("page")}#${fields.get("section") ?? ""}`);
                                }
                            }
                            if (section && !pages.get(name).querySelector(`[data-section="${section}"]`)) {
                                broken.push(link);
                            }
                        }
                        return pages.size > 40 ? broken : ["too few pages"];
                        """)).isEmpty();
    }

    @Test
    void goingBackReturnsToTheOldPlace() throws Exception {
        show("#view=manual&page=get-started.md");
        browser.awaitText("#manual", "Scan your brokers");
        assertThat(browser.text("#manual")).doesNotContain("flowchart");
        browser.evaluate("scrollTo(0, 900)");
        click("#manual a[href*='pilot.md']");
        browser.awaitText("#manual", "Read the report");

        browser.evaluate("history.back()");

        Awaitility.await().until(() -> browser.evaluate("return scrollY").asInt(), top -> top == 900);
    }

    @Test
    void linkCannotShowOtherContentAsTheManual() throws Exception {
        show("#view=manual&page=../api/v1/history%3Fx.md");
        browser.awaitText("#manual", "has no such page");
    }
}
