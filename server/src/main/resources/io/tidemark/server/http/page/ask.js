/** Requests to the node that served this page. */

/** Default timeout, for requests that the node serves immediately. */
const TIMEOUT_MILLIS = 4_000;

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
    const response = await fetch(url, {signal: AbortSignal.any(signals)});
    const body = await response.json();
    // Check the body, not the status: a 503 from /health/ready is a valid response.
    if (body.error !== undefined) {
        throw Object.assign(new Error(body.error), {status: response.status});
    }
    return body;
}
