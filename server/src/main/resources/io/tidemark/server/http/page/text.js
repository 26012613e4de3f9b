/** Makes users' text safe to show and to copy into a shell. Does not use the DOM. */

/** Control characters, line separators, and the marks that change the direction of text or hide in it. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** Joiners are part of ordinary words in some scripts, and of emoji. */
const JOINERS = ["\u200c", "\u200d"];

/** Returns the text on one line, with each invisible character written as an escape sequence. */
export function visible(text) {
    return text.replace(INVISIBLE, (found) => JOINERS.includes(found) ? found : escaped(found));
}

function escaped(character) {
    return character === "\n"
        ? "\\n"
        : character.split("").map((unit) => `\\u${hex(unit.charCodeAt(0), 4)}`).join("");
}

/** A template tag that builds a command line. Each value becomes one word, whatever it contains. */
export function shell([first, ...parts], ...values) {
    return parts.reduce((line, part, i) => {
        const value = `${values[i]}`;
        // A name may start with "-", and must not be read as another option.
        return (value.startsWith("-") ? line.replace(/( --[\w-]+) $/, "$1=") : line) + quoted(value) + part;
    }, first);
}

function quoted(word) {
    if (/^[\w%.:@/+=-]+$/.test(word)) {
        return word;
    }
    // Invisible characters become $'\xNN', so that the command shows exactly what is copied.
    const bytes = (found) => [...new TextEncoder().encode(found)].map((byte) => `\\x${hex(byte, 2)}`).join("");
    return `'${word.replaceAll("'", "'\\''").replace(INVISIBLE, (found) => `'$'${bytes(found)}''`)}'`;
}

function hex(value, digits) {
    return value.toString(16).padStart(digits, "0");
}
