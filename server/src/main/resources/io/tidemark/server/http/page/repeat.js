/**
 * Does some work again and again, never twice at once, and not while nobody sees the page.
 *
 * @param work an asynchronous function; it is given a signal that tells when its result is wanted no more
 * @param pauseMillis how long to wait after work that took so many milliseconds
 * @returns a function that ends it
 */
export function repeat(work, pauseMillis) {
    const end = new AbortController();
    run(work, pauseMillis, end.signal);
    return () => end.abort();
}

async function run(work, pauseMillis, signal) {
    while (!signal.aborted) {
        const begun = performance.now();
        try {
            await work(signal);
        } catch (fault) {
            console.error("refresh failed, will retry:", fault);
        }
        await pause(pauseMillis(performance.now() - begun));
        await visible();
    }
}

function pause(millis) {
    return new Promise((resolve) => setTimeout(resolve, millis));
}

function visible() {
    return new Promise((resolve) => {
        if (document.hidden) {
            document.addEventListener("visibilitychange", resolve, {once: true});
        } else {
            resolve();
        }
    });
}
