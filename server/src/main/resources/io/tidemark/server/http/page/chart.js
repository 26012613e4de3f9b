/** A line chart over time, with numbered marks. The latest value, or the one under the pointer, is shown above it. */

import uPlot from "./uPlot.esm.js";
import {setText} from "./rows.js";
import {day, dayAndTime, timeOfDay} from "./words.js";

const HEIGHT = 170;

/** Marks that are closer than this, in CSS pixels, share one label. */
const MARK_SPACE = 36;

/** The steps between a value axis's ticks. The library's own include 2.5, which a format of whole numbers would round. */
const TICK_STEPS = Array.from({length: 24}, (_, i) => [1, 2, 5].map((digit) => Number(`${digit}e${i - 4}`))).flat();

export class Chart {

    #shown = {points: [], from: 0, to: 1, marks: [], reading: "–", note: ""};
    #plot;
    #reading;
    #note;
    #format;
    #lines;

    /**
     * @param name the id prefix of the elements NAME-chart, NAME-value and NAME-note
     * @param format formats a value
     * @param leastTop the minimum top of a scale that starts at 0, so that noise does not look significant
     * @param lines the names of one or two lines; the second is dashed
     */
    constructor(name, format, leastTop, lines = [""]) {
        const element = document.getElementById(`${name}-chart`);
        this.#reading = document.getElementById(`${name}-value`);
        this.#note = document.getElementById(`${name}-note`);
        this.#format = format;
        this.#lines = lines;
        // Colours are looked up on every draw, because the user may switch between light and dark mode.
        const colour = (part) => () => getComputedStyle(element).getPropertyValue(part);
        const grid = {stroke: colour("border-top-color"), width: 1};
        const axis = {stroke: colour("color"), grid, ticks: {show: false}};
        this.#plot = new uPlot({
            width: element.clientWidth,
            height: HEIGHT,
            ms: 1,
            padding: [20, 24, 0, 0],
            legend: {show: false},
            cursor: {y: false, drag: {x: false, y: false}},
            scales: {
                x: {range: () => [this.#shown.from, this.#shown.to]},
                y: {range: (_, least, greatest) => [0, Math.max(leastTop, (greatest ?? 0) * 1.15)]},
            },
            axes: [
                {...axis, size: 30, space: 80, values: (_, ticks) => ticks.map(timeOfTick)},
                {...axis, size: widthOfTicks, space: 22, incrs: TICK_STEPS, values: (_, ticks) => ticks.map(format)},
            ],
            series: [{}, ...lines.map((_, i) => ({
                stroke: colour(i === 0 ? "outline-color" : "text-decoration-color"),
                dash: i === 0 ? [] : [6 * uPlot.pxRatio, 4 * uPlot.pxRatio],
                width: 2,
                points: {show: false, filter: isolatedPoints},
            }))],
            hooks: {
                setCursor: [() => this.#say()],
                draw: [(plot) => drawMarks(plot, this.#shown.marks, colour("caret-color")())],
            },
        }, [[], ...lines.map(() => [])], element);
        new ResizeObserver(() => this.#plot.setSize({width: element.clientWidth, height: HEIGHT})).observe(element);
        matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#plot.redraw());
    }

    /**
     * Replaces the chart's content. Times are in epoch milliseconds.
     *
     * @param points [time, a value for each line] in time order; a null value leaves a gap
     * @param marks {timeMillis, label} in time order
     * @param reading the text shown above the chart; "" for the latest value
     * @param note the text shown after it
     */
    show({points, from, to, marks = [], reading = "", note = ""}) {
        const visible = marks.filter(({timeMillis}) => timeMillis >= from && timeMillis <= to);
        this.#shown = {points, from, to, marks: visible, reading, note};
        this.#plot.root.parentElement.dataset.marks = visible.map(({label}) => label).join();
        this.#plot.setData([points.map(([time]) => time), ...this.#lines.map((_, i) => points.map((point) => point[i + 1]))]);
        this.#say();
    }

    #say() {
        const {points, reading, note} = this.#shown;
        // Until the chart is redrawn, the cursor index may refer to a dropped point.
        const pointed = points[this.#plot?.cursor.idx ?? -1];
        const values = this.#lines.map((line, i) => {
            const value = (pointed ?? points.at(-1))?.[i + 1] ?? null;
            return `${line} ${value === null ? "unknown" : this.#format(value)}`.trim();
        });
        setText(this.#reading, (pointed === undefined && reading) || values.toReversed().join(", "));
        setText(this.#note, pointed === undefined ? note : `at ${dayAndTime(pointed[0])}`);
    }
}

function widthOfTicks(_, texts) {
    return 14 + 7.5 * Math.max(6, ...(texts ?? []).map((text) => text.length));
}

/** Returns the indexes of values between two gaps, which a line would not show. */
function isolatedPoints({data}, line) {
    const values = data[line];
    return [...values.keys()].filter((i) => values[i] !== null && (values[i - 1] ?? values[i + 1] ?? null) === null);
}

/** Midnight is shown as its date, and whole minutes need no seconds. */
function timeOfTick(millis) {
    const time = timeOfDay(millis);
    return time === "00:00:00" ? day(millis) : time.replace(/:00$/, "");
}

function drawMarks(plot, marks, colour) {
    const {ctx, bbox} = plot;
    const labels = [];
    ctx.save();
    Object.assign(ctx, {strokeStyle: colour, fillStyle: colour, lineWidth: uPlot.pxRatio, textAlign: "center", textBaseline: "bottom"});
    ctx.font = `600 ${12 * uPlot.pxRatio}px system-ui, sans-serif`;
    ctx.setLineDash([4 * uPlot.pxRatio, 3 * uPlot.pxRatio]);
    ctx.beginPath();
    for (const {timeMillis, label} of marks) {
        const x = plot.valToPos(timeMillis, "x", true);
        ctx.moveTo(x, bbox.top);
        ctx.lineTo(x, bbox.top + bbox.height);
        if (labels.length > 0 && x - labels.at(-1).x < MARK_SPACE * uPlot.pxRatio) {
            labels.at(-1).last = `–${label}`;
        } else {
            labels.push({x, first: label, last: ""});
        }
    }
    ctx.stroke();
    labels.forEach(({x, first, last}) => ctx.fillText(first + last, x, bbox.top - 2 * uPlot.pxRatio));
    ctx.restore();
}
