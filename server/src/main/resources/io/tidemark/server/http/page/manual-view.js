/** The manual of the node's own release. The node serves its Markdown files. */

import {manualHref} from "./address.js";
import {setText} from "./rows.js";
import {urlOf} from "./ask.js";

/** Only these files become HTML. A shared link must not make the page render users' text from the API. */
const PAGE_NAME = /^(?:[a-z]+\/)?[\w-][\w.-]*\.md$/;

const RETRY_MILLIS = 2_000;

export class ManualView {

    #section = document.getElementById("manual");

    /** Shows a page of the manual, and returns a function that cancels its loading. */
    open({page, section}) {
        const end = new AbortController();
        const [message, text] = this.#section.querySelectorAll(":scope > :is(.message, article)");
        setText(message, "Loading …");
        text.replaceChildren();
        const load = () => loadPage(page || "README.md", end.signal).then((content) => {
            end.signal.throwIfAborted();
            setText(message, "");
            text.replaceChildren(content);
            const heading = [...text.querySelectorAll("[data-section]")].find(({dataset}) => dataset.section === section);
            heading?.focus({preventScroll: true});
            (heading ?? document.body).scrollIntoView();
        }).catch((failure) => {
            if (!end.signal.aborted) {
                setText(message, `The manual cannot be shown: ${failure.message}`);
                if (failure instanceof TypeError) { // the node cannot be reached
                    setTimeout(load, RETRY_MILLIS);
                }
            }
        });
        load();
        return () => end.abort();
    }
}

/** Returns a page as a document fragment whose links stay within this view. */
export async function loadPage(name, signal) {
    const url = urlOf(`manual/${name}`);
    const response = PAGE_NAME.test(name) ? await fetch(url, {signal, redirect: "manual"}) : {status: 404};
    if (!response.ok || !response.headers.get("Content-Type").startsWith("text/markdown")) {
        throw new Error(response.status === 404 ? "it has no such page" : "the response is not from Tidemark; reload the page");
    }
    const {marked} = await import("./marked.esm.js");
    const template = document.createElement("template");
    template.innerHTML = marked.parse(await response.text());
    const {content} = template;
    // The page cannot draw these diagrams, and the text beside each says the same.
    content.querySelectorAll("pre:has(> .language-mermaid)").forEach((diagram) => diagram.remove());
    content.querySelectorAll("img").forEach((image) => image.src = new URL(image.getAttribute("src"), url));
    content.querySelectorAll("a").forEach((link) => redirect(link, url));
    for (const heading of content.querySelectorAll("h1, h2, h3, h4")) {
        // The anchors that the manual's links use, as GitHub derives them.
        heading.dataset.section = heading.textContent.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");
        heading.tabIndex = -1;
    }
    return content;
}

function redirect(link, pageUrl) {
    const written = link.getAttribute("href");
    if (/^[a-z]+:/.test(written)) {
        link.rel = "noreferrer";
        return;
    }
    const {pathname, hash} = new URL(written, pageUrl);
    const root = urlOf("manual/").pathname;
    if (pathname.startsWith(root)) {
        link.href = manualHref(pathname.slice(root.length), decodeURIComponent(hash.slice(1)));
    } else {
        // A file of the package or the source tree, which the node does not have.
        const file = written.replaceAll("../", "").split("#")[0];
        link.replaceWith(...link.childNodes, link.textContent.includes(file) ? "" : ` (${file})`);
    }
}
