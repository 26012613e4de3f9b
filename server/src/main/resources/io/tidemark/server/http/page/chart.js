/** A line chart of the last few minutes. The latest value, or the one under the pointer, is shown above it. */

import uPlot from "./uPlot.esm.js";
import {setText} from "./rows.js";
import {timeOfDay} from "./words.js";

/** The time axis starts at one minute, so that the line is visible early. */
const SHOWN_SECONDS = {least: 60, most: 300};
const HEIGHT = 170;

export class Chart {

    #times = [];
    #values = [];
    #plot;
    #reading;
    #note;
    #usualNote = "";
    #format;

    /**
     * @param name the id prefix of the elements NAME-chart, NAME-value and NAME-note
     * @param format formats a value
     * @param leastTop the minimum top of the scale, so that noise does not look significant
     */
    constructor(name, format, leastTop) {
        const element = document.getElementById(`${name}-chart`);
        this.#reading = document.getElementById(`${name}-value`);
        this.#note = document.getElementById(`${name}-note`);
        this.#format = format;
        // Colours are looked up on every draw, because the user may switch between light and dark mode.
        const colour = (part) => () => getComputedStyle(element).getPropertyValue(part);
        const grid = {stroke: colour("border-top-color"), width: 1};
        const axis = {stroke: colour("color"), grid, ticks: {show: false}};
        this.#plot = new uPlot({
            width: element.clientWidth,
            height: HEIGHT,
            legend: {show: false},
            cursor: {y: false, drag: {x: false, y: false}},
            scales: {
                x: {range: () => this.#span()},
                y: {range: (_, __, greatest) => [0, Math.max(leastTop, (greatest ?? 0) * 1.15)]},
            },
            axes: [
                {...axis, size: 30, space: 80, values: (_, ticks) => ticks.map(timeOfTick)},
                {...axis, size: 64, space: 40, values: (_, ticks) => ticks.map(format)},
            ],
            series: [{}, {stroke: colour("outline-color"), width: 2, points: {show: false}}],
            hooks: {setCursor: [() => this.#say()]},
        }, [[], []], element);
        new ResizeObserver(() => this.#plot.setSize({width: element.clientWidth, height: HEIGHT})).observe(element);
        matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#plot.redraw());
    }

    /**
     * Appends a value at the browser's current time.
     *
     * @param value null leaves a gap
     * @param note the text shown after the value
     */
    add(value, note) {
        this.#times.push(Date.now() / 1_000);
        this.#values.push(value);
        this.#usualNote = note;
        while (this.#times[0] < this.#times.at(-1) - SHOWN_SECONDS.most) {
            this.#times.shift();
            this.#values.shift();
        }
        this.#plot.setData([this.#times, this.#values]);
        this.#say();
    }

    #span() {
        const end = this.#times.at(-1) ?? Date.now() / 1_000;
        return [Math.min(this.#times[0] ?? end, end - SHOWN_SECONDS.least), end];
    }

    #say() {
        // Until the chart is redrawn, the cursor index may refer to a dropped sample.
        const index = this.#plot?.cursor.idx ?? null;
        const pointed = index < this.#times.length ? index : null;
        const value = this.#values.at(pointed ?? -1) ?? null;
        setText(this.#reading, value === null ? "–" : this.#format(value));
        setText(this.#note, pointed === null ? this.#usualNote : `at ${timeOfDay(this.#times[pointed] * 1_000)}`);
    }
}

/** Whole minutes need no seconds. */
function timeOfTick(seconds) {
    const time = timeOfDay(seconds * 1_000);
    return seconds % 60 === 0 ? time.slice(0, 5) : time;
}
