/** Requests to the node that served this page. */

/** Default timeout, for requests that the node serves immediately. */
const TIMEOUT_MILLIS = 4_000;

/** Timeout for requests that scan the table or read history. Their responses can take megabytes. */
export const LONG_TIMEOUT_MILLIS = 60_000;

/**
 * Returns the node's JSON response.
 *
 * @param fields the query parameters; those that are "" are omitted
 * @param timeoutMillis the timeout for the whole response
 * @throws {Error} if there is no response or the node rejects the request; the message says why
 */
export async function ask(path, fields = {}, signal = undefined, timeoutMillis = TIMEOUT_MILLIS) {
    const query = new URLSearchParams(Object.entries(fields).filter(([, value]) => value !== ""));
    // Relative to the origin: fetch rejects a URL that inherits "account:secret@" from the page's address.
    const url = new URL(query.size === 0 ? path : `${path}?${query}`, location.origin);
    const signals = [AbortSignal.timeout(timeoutMillis), ...(signal ? [signal] : [])];
    const response = await fetch(url, {signal: AbortSignal.any(signals)}).catch((cause) => {
        throw cause.name === "TimeoutError" ? new Error(`the node did not respond in ${timeoutMillis / 1_000} s`, {cause}) : cause;
    });
    const body = await response.json();
    // Check the body, not the status: a 503 from /health/ready is a valid response.
    if (body.error !== undefined) {
        throw Object.assign(new Error(body.error), {status: response.status});
    }
    return body;
}

/**
 * Follows a listing's cursor for at most pagesMax pages.
 *
 * @param member the name of the listed items in a page
 * @returns the last page that was read, with the items of all pages; complete only if every page was
 */
export async function askPages(path, fields, member, pagesMax, signal) {
    let all = {[member]: [], complete: true, next: ""};
    for (let pages = 0; pages < pagesMax && all.next !== null; pages++) {
        const page = await ask(path, {...fields, after: all.next}, signal, LONG_TIMEOUT_MILLIS);
        all = {...page, [member]: all[member].concat(page[member]), complete: all.complete && page.complete};
    }
    return all;
}
