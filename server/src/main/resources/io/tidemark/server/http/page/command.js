/** A command line with a button that copies it. */

import {visible} from "./text.js";

const COPIED_MILLIS = 2_000;

/** @param line built with the tag "shell" of text.js */
export function command(line) {
    const text = visible(line);
    const box = document.createElement("span");
    box.className = "command";
    const code = box.appendChild(document.createElement("code"));
    for (const word of text.split(" ")) {
        code.append(code.hasChildNodes() ? " " : "", Object.assign(document.createElement("span"), {textContent: word}));
    }
    const button = box.appendChild(document.createElement("button"));
    button.textContent = "Copy";
    button.ariaLive = "polite";
    button.addEventListener("click", async () => {
        try {
            await navigator.clipboard.writeText(text);
            button.textContent = "Copied";
        } catch {
            // Browsers offer the clipboard only over HTTPS or on localhost.
            getSelection().selectAllChildren(code);
            button.textContent = "Selected";
        }
        setTimeout(() => button.textContent = "Copy", COPIED_MILLIS);
    });
    return box;
}
