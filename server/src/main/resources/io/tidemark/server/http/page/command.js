/** Command lines with a button that copies them. */

import {visible} from "./text.js";

const COPIED_MILLIS = 2_000;

/** @param lines one line or an array of lines, built with the tag "shell" of text.js */
export function command(lines) {
    const text = [lines].flat().map(visible).join("\n");
    const box = document.createElement("span");
    box.className = "command";
    const code = box.appendChild(document.createElement("code"));
    for (const part of text.split(/([ \n])/)) {
        code.append(part.trim() === "" ? part : Object.assign(document.createElement("span"), {textContent: part}));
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
